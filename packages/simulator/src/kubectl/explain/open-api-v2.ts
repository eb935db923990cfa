/**
 * Reads the types in an OpenAPI document of version 2. The server sends it as protobuf, and a type is only decoded when
 * it's needed. Source: github.com/google/gnostic-models/openapiv2/OpenAPIv2.proto, kube-openapi/pkg/util/proto.
 */
import { textOf } from '../../api/protobuf/json-forms.ts';
import { ProtobufError, readMessage } from '../../api/protobuf/read.ts';
import { CommandError } from '../errors/errors.ts';

export interface OpenApiV2Schema {
  /** The name of the definition that this schema refers to with `$ref`. */
  readonly ref: string | undefined;
  readonly type: string | undefined;
  readonly description: string;
  readonly required: readonly string[];
  readonly properties: ReadonlyMap<string, OpenApiV2Schema> | undefined;
  /** The schema of a list's items. */
  readonly items: OpenApiV2Schema | undefined;
  /** The schema of a map's values. */
  readonly values: OpenApiV2Schema | undefined;
}

const KINDS = 'x-kubernetes-group-version-kind';

// Field numbers in OpenAPIv2.proto.
const DEFINITIONS = 9;
const REF = 1;
const DESCRIPTION = 4;
const REQUIRED = 19;
const ADDITIONAL_PROPERTIES = 21;
const TYPE = 22;
const ITEMS = 23;
const PROPERTIES = 25;
const VENDOR_EXTENSION = 31;

export class Definitions {
  readonly #messages: ReadonlyMap<string, Uint8Array>;

  /** Indexes the document's definitions by name. Throws a CommandError if it isn't protobuf. */
  constructor(document: unknown) {
    try {
      if (!(document instanceof Uint8Array)) throw new ProtobufError();
      this.#messages = new Map(decodeNamedEntries(fieldsAt(document, DEFINITIONS, 1)));
    } catch (error) {
      if (!(error instanceof ProtobufError)) throw error;
      throw new CommandError('proto: cannot parse invalid wire-format data');
    }
  }

  schema(name: string): OpenApiV2Schema | undefined {
    const message = this.#messages.get(name);
    return message && decodeSchema(message);
  }

  /** The name of a kind's definition. */
  nameOf(apiVersion: string, kind: string): string | undefined {
    const [version, group = ''] = apiVersion.split('/').reverse();
    const wanted = [`group:${group}`, `kind:${kind}`, `version:${version}`].join();
    for (const [name, message] of this.#messages) {
      if (!name.endsWith(`.${kind}`)) continue;
      const yaml =
        textAt(new Map(decodeNamedEntries(fieldsAt(message, VENDOR_EXTENSION))).get(KINDS), 2) ?? '';
      const kinds = yaml.split(/^- /m).map((item) => item.replace(/[" ]/g, '').split('\n').filter(Boolean));
      if (kinds.some((lines) => lines.sort().join() === wanted)) return name;
    }
    return undefined;
  }
}

function decodeSchema(message: Uint8Array): OpenApiV2Schema {
  const [[properties], [items], [values]] = [
    fieldsAt(message, PROPERTIES),
    fieldsAt(message, ITEMS, 1),
    fieldsAt(message, ADDITIONAL_PROPERTIES, 1),
  ];
  return {
    ref: textAt(message, REF)?.replace('#/definitions/', ''),
    type: textAt(message, TYPE, 1),
    description: textAt(message, DESCRIPTION) ?? '',
    required: fieldsAt(message, REQUIRED).map(textOf),
    properties:
      properties &&
      new Map(decodeNamedEntries(fieldsAt(properties, 1)).map(([name, each]) => [name, decodeSchema(each)])),
    items: items && decodeSchema(items),
    values: values && decodeSchema(values),
  };
}

/** Follows a path of protobuf field numbers through nested messages, and returns the bytes of every match. */
function fieldsAt(message: Uint8Array | undefined, ...numbers: readonly number[]): Uint8Array[] {
  const [first, ...rest] = numbers;
  if (!message || first === undefined) return message ? [message] : [];
  return readMessage(message, []).flatMap(({ number, value }) =>
    number === first && value instanceof Uint8Array ? fieldsAt(value, ...rest) : [],
  );
}

const textAt = (message: Uint8Array | undefined, ...numbers: readonly number[]): string | undefined =>
  fieldsAt(message, ...numbers).map(textOf)[0];

const decodeNamedEntries = (pairs: readonly Uint8Array[]): [string, Uint8Array][] =>
  pairs.map((pair) => [textAt(pair, 1) ?? '', fieldsAt(pair, 2)[0] ?? new Uint8Array()]);
