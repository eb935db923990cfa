/**
 * Reads the API's protobuf schema. message-tables.ts has one line for each message, with its fields in order as
 * `name=number:type`. The type is a scalar (`string` by default) or a message, such as `meta.ObjectMeta`. The prefix
 * `[]` makes it a list, and `{}` a map with string keys. These marks can follow:
 * - `+`: an embedded struct, whose fields JSON inlines. On a list, it means that the whole message is a list in JSON.
 * - `?`: a pointer, so the field can be absent.
 * - `!`: JSON shows the field even if it's empty.
 * - `-`: JSON leaves the field out if it's zero, even though it's a struct.
 */
import { messageTables } from './generated/message-tables.ts';

export type Scalar = 'string' | 'bytes' | 'bool' | 'int32' | 'int64' | 'double';

export interface MessageField {
  readonly number: number;
  readonly name: string;
  readonly repeated: 'no' | 'list' | 'map';
  /** A scalar type, or the name of a message such as `core.Container`. */
  readonly type: Scalar | { readonly message: string };
  readonly embedded: boolean;
  readonly pointer: boolean;
  readonly always: boolean;
  readonly omitZero: boolean;
}

const scalars: ReadonlySet<string> = new Set<Scalar>(['string', 'bytes', 'bool', 'int32', 'int64', 'double']);
const messageCache = new Map<string, readonly MessageField[]>();

/** The fields of a message such as `core.Pod`, or undefined if the schema has no such message. */
export function messageOf(name: string): readonly MessageField[] | undefined {
  if (!messageCache.has(name)) {
    const [from = '', messageName = ''] = name.split('.');
    const line = messageTables[from]
      ?.split('\n')
      .find((text) => text !== '' && text.split(' ', 1)[0] === messageName);
    const texts = line?.split(' ').slice(1);
    const fields = texts?.map((text) => fieldOf(from, text));
    if (fields) messageCache.set(name, fields);
  }
  return messageCache.get(name);
}

/** The package of an API group's messages: `core`, `apps`, `rbac`, `autoscalingv2` … */
export const packageOfGroup = (group: string, version = 'v1'): string =>
  group === '' ? 'core' : group.replace(/(\..*)?\.k8s\.io$/, '') + version.replace(/^v1$/, '');

/** The name of a kind's message, or undefined if the kind has no protobuf form, like Table. */
export function messageOfKind(apiVersion: string, kind: string): string | undefined {
  const [group, version] = apiVersion.includes('/') ? apiVersion.split('/') : ['', apiVersion];
  const messageName = `${packageOfGroup(group as string, version)}.${kind}`;
  if (messageOf(messageName)) return messageName;
  return messageOf(`meta.${kind}`) && `meta.${kind}`;
}

/** Whether the message is a plain list in JSON, like meta.Verbs. */
export const isList = ([only]: readonly MessageField[]): boolean =>
  only?.repeated === 'list' && only.embedded;

function fieldOf(from: string, text: string): MessageField {
  const part = /^([\w$-]+)=(\d+)(?::(\[\]|\{\})?([\w.]*))?(\+?)(\??)(!?)(-?)$/.exec(text);
  if (!part) throw new Error(`${text}: no field that messages.ts can read`);
  const [, name = '', number, prefix, type = '', embedded, pointer, always, omitZero] = part;
  return {
    number: Number(number),
    name,
    repeated: prefix === '[]' ? 'list' : prefix === '{}' ? 'map' : 'no',
    type: typeOf(from, type || 'string'),
    embedded: embedded !== '',
    pointer: pointer !== '',
    always: always !== '',
    omitZero: omitZero !== '',
  };
}

function typeOf(from: string, type: string): MessageField['type'] {
  if (scalars.has(type)) return type as Scalar;
  return { message: type.includes('.') ? type : `${from}.${type}` };
}
