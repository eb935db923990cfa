/**
 * Encodes the OpenAPI v2 document as protobuf, for Go clients. The numeric keys are protobuf field numbers.
 * Source: github.com/google/gnostic-models/openapiv2/OpenAPIv2.proto.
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
  return message({
    1: text(document['swagger']),
    2: message({ 1: text(title), 2: text(version) }),
    8: message({ 2: encodeNamedValues(document['paths'], pathItem) }),
    9: message({ 1: encodeNamedValues(document['definitions'], schema) }),
    10: message({ 1: encodeNamedValues(document['parameters'], parameter) }),
    12: (document['security'] as readonly Json[]).map((each) =>
      message({ 1: encodeNamedValues(each, (scopes) => message({ 1: texts(scopes) })) }),
    ),
    13: message({ 1: encodeNamedValues(document['securityDefinitions'], security) }),
  });
}

const security = ({ type, name, in: place, description }: Json): Bytes =>
  message({ 2: message({ 1: text(type), 2: text(name), 3: text(place), 4: text(description) }) });

function pathItem(item: Json): Bytes {
  const operations = METHODS.map((name, i) => [i + 2, item[name] && operation(item[name] as Json)]);
  return message({ ...Object.fromEntries(operations), 9: parameters(item['parameters']) });
}

function operation(json: Json): Bytes {
  return message({
    1: texts(json['tags']),
    3: text(json['description']),
    5: text(json['operationId']),
    6: texts(json['produces']),
    7: texts(json['consumes']),
    8: parameters(json['parameters']),
    9: message({ 1: encodeNamedValues(json['responses'], response) }),
    10: texts(json['schemes']),
    13: extensions(json),
  });
}

const response = (json: Json): Bytes =>
  message({
    1: message({
      1: text(json['description']),
      2: json['schema'] ? message({ 1: schema(json['schema'] as Json) }) : undefined,
    }),
  });

const parameters = (all: unknown): readonly Bytes[] =>
  ((all ?? []) as readonly Json[]).map((each) =>
    each['$ref'] ? message({ 2: message({ 1: text(each['$ref']) }) }) : message({ 1: parameter(each) }),
  );

function parameter(json: Json): Bytes {
  const { name, in: place, description, required, type, uniqueItems } = json;
  const general = { 1: required as boolean | undefined, 2: text(place), 3: text(description), 4: text(name) };
  if (place === 'body') {
    const body = { 1: text(description), 2: text(name), 3: text(place), 4: required as boolean | undefined };
    return message({ 1: message({ ...body, 5: schema(json['schema'] as Json) }) });
  }
  const unique = uniqueItems as boolean | undefined;
  return message({
    2:
      place === 'query'
        ? message({ 3: message({ ...general, 6: text(type), 20: unique }) })
        : message({ 4: message({ ...general, 5: text(type), 19: unique }) }),
  });
}

function schema(json: Json): Bytes {
  const { additionalProperties: additional, items, type, properties } = json;
  return message({
    1: text(json['$ref']),
    2: text(json['format']),
    3: text(json['title']),
    4: text(json['description']),
    13: text(json['pattern']),
    16: json['uniqueItems'] as boolean | undefined,
    19: texts(json['required']),
    20: ((json['enum'] ?? []) as readonly unknown[]).map(encodeAny),
    21:
      additional === undefined
        ? undefined
        : message(typeof additional === 'boolean' ? { 2: additional } : { 1: schema(additional as Json) }),
    22: type === undefined ? undefined : message({ 1: text(type) }),
    23: items === undefined ? undefined : message({ 1: schema(items as Json) }),
    25: properties === undefined ? undefined : message({ 1: encodeNamedValues(properties, schema) }),
    31: extensions(json),
  });
}
