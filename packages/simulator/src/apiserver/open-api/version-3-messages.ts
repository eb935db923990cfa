/**
 * Encodes an OpenAPI v3 document as protobuf. The numeric keys are protobuf field numbers.
 * Source: github.com/google/gnostic-models/openapiv3/OpenAPIv3.proto.
 */
import {
  type Bytes,
  encodeAny,
  encodeNamedValues,
  extensions,
  type Json,
  message,
  text,
  texts,
} from './messages.ts';
import { METHODS } from './operations.ts';

export function toProtobuf(document: Json): Bytes {
  const { title, version } = document['info'] as Json;
  const { schemas, securitySchemes } = document['components'] as Json;
  return message({
    1: text(document['openapi']),
    2: message({ 1: text(title), 6: text(version) }),
    4: message({ 1: encodeNamedValues(document['paths'], pathItem) }),
    5: message({
      1: schemas === undefined ? undefined : message({ 1: encodeNamedValues(schemas, schema) }),
      7:
        securitySchemes === undefined
          ? undefined
          : message({ 1: encodeNamedValues(securitySchemes, security) }),
    }),
  });
}

const security = ({ type, description, name, in: place }: Json): Bytes =>
  message({ 1: message({ 1: text(type), 2: text(description), 3: text(name), 4: text(place) }) });

function pathItem(item: Json): Bytes {
  const operations = METHODS.map((name, i) => [i + 4, item[name] && operation(item[name] as Json)]);
  return message({ ...Object.fromEntries(operations), 13: parameters(item['parameters']) });
}

function operation(json: Json): Bytes {
  const body = json['requestBody'] as Json | undefined;
  return message({
    1: texts(json['tags']),
    3: text(json['description']),
    5: text(json['operationId']),
    6: parameters(json['parameters']),
    7: body && message({ 1: message({ 2: content(body['content']), 3: Boolean(body['required']) }) }),
    8: message({ 2: encodeNamedValues(json['responses'], response) }),
    13: extensions(json),
  });
}

const response = (json: Json): Bytes =>
  message({
    1: message({ 1: text(json['description']), 3: json['content'] ? content(json['content']) : undefined }),
  });

const content = (types: unknown): Bytes =>
  message({ 1: encodeNamedValues(types, (type) => message({ 1: schema(type['schema'] as Json) })) });

const parameters = (all: unknown): readonly Bytes[] =>
  ((all ?? []) as readonly Json[]).map((json) =>
    message({
      1: message({
        1: text(json['name']),
        2: text(json['in']),
        3: text(json['description']),
        4: json['required'] as boolean | undefined,
        10: schema(json['schema'] as Json),
      }),
    }),
  );

/** Encodes a schema, or a reference to one. */
function schema(json: Json): Bytes {
  if (json['$ref'] !== undefined) return message({ 2: message({ 1: text(json['$ref']) }) });
  const { additionalProperties: additional, items, properties, default: initial } = json;
  const all = (list: unknown): readonly Bytes[] => ((list ?? []) as readonly Json[]).map(schema);
  return message({
    1: message({
      1: json['nullable'] as boolean | undefined,
      9: text(json['title']),
      17: text(json['pattern']),
      20: json['uniqueItems'] as boolean | undefined,
      23: texts(json['required']),
      24: ((json['enum'] ?? []) as readonly unknown[]).map(encodeAny),
      25: text(json['type']),
      26: all(json['allOf']),
      27: all(json['oneOf']),
      28: all(json['anyOf']),
      30: items === undefined ? undefined : message({ 1: schema(items as Json) }),
      31: properties === undefined ? undefined : message({ 1: encodeNamedValues(properties, schema) }),
      32:
        additional === undefined
          ? undefined
          : message(typeof additional === 'boolean' ? { 2: additional } : { 1: schema(additional as Json) }),
      33: initial === undefined ? undefined : defaultOf(initial),
      34: text(json['description']),
      35: text(json['format']),
      36: extensions(json),
    }),
  });
}

/** Encodes a default, even if it's zero, false or empty. An object becomes an empty message. */
function defaultOf(value: unknown): Bytes {
  const NUMBER_FIELD_TAG = 0x09;
  const BOOLEAN_FIELD_TAG = 0x10;
  if (typeof value === 'number') {
    const view = new DataView(new ArrayBuffer(9));
    view.setUint8(0, NUMBER_FIELD_TAG);
    view.setFloat64(1, value, true);
    return new Uint8Array(view.buffer);
  }
  if (typeof value === 'boolean') return Uint8Array.of(BOOLEAN_FIELD_TAG, Number(value));
  return typeof value === 'string' ? message({ 3: [value] }) : message({});
}
