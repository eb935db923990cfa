import { memoized } from '../../sim/memoized.ts';
import { isPackage, tableOf } from './tables.ts';

/** Describes one of the API's Go types. `name` is how Go's error messages print it, such as `v1.PodSpec`. */
export type GoType =
  | { readonly kind: 'string' | 'bool' | 'float' | 'bytes' | 'any'; readonly name: string }
  | { readonly kind: 'int'; readonly name: string; readonly bits: 32 | 64 }
  | { readonly kind: 'list'; readonly name: string; readonly item: GoType }
  | { readonly kind: 'map'; readonly name: string; readonly value: GoType }
  | {
      readonly kind: 'struct';
      readonly name: string;
      readonly fields: ReadonlyMap<string, GoField>;
      /** The type of any field that isn't in `fields`, for custom resources that keep unknown fields. */
      readonly others?: GoType | undefined;
      /** Whether server-side apply replaces the whole value instead of merging its parts. */
      readonly atomic: boolean;
    }
  /** These types have their own JSON format in Go. */
  | { readonly kind: 'Time' | 'MicroTime' | 'Duration' | 'Quantity' | 'IntOrString'; readonly name: string };

export type GoStruct = GoType & { kind: 'struct' };

export interface GoField {
  readonly name: string;
  readonly type: GoType;
  readonly pointer: boolean;
  /** Whether the field appears in JSON even if it's empty. */
  readonly always: boolean;
  readonly omitZero: boolean;
  /** The Go structs that this field is inherited from (Go calls this embedding), outermost first. */
  readonly embedded: readonly string[];
  /**
   * The field that identifies this list's items in a strategic merge patch, such as `name` for containers.
   * It's '' if the items are plain values, which are merged as a set.
   */
  readonly mergeKey: string | undefined;
  /** The fields that identify a list item in server-side apply. Empty if items are plain values. */
  readonly listMapKeys: readonly string[] | undefined;
  /** Whether server-side apply replaces this field instead of merging it. If undefined, the type decides. */
  readonly atomic: boolean | undefined;
  /**
   * The field's default, such as `TCP` for a port's `protocol`. Server-side apply matches list items by their
   * key fields, and uses this default if an item omits the key.
   */
  readonly initial: string | undefined;
}

const builtIn: Readonly<Record<string, GoType>> = {
  string: { kind: 'string', name: 'string' },
  bool: { kind: 'bool', name: 'bool' },
  int: { kind: 'int', name: 'int', bits: 64 },
  int32: { kind: 'int', name: 'int32', bits: 32 },
  int64: { kind: 'int', name: 'int64', bits: 64 },
  float64: { kind: 'float', name: 'float64' },
  '[]byte': { kind: 'bytes', name: '[]uint8' },
  'types.UID': { kind: 'string', name: 'types.UID' },
  'types.NodeName': { kind: 'string', name: 'types.NodeName' },
  'resource.Quantity': { kind: 'Quantity', name: 'resource.Quantity' },
  'intstr.IntOrString': { kind: 'IntOrString', name: 'intstr.IntOrString' },
  'meta.Time': { kind: 'Time', name: 'v1.Time' },
  'meta.MicroTime': { kind: 'MicroTime', name: 'v1.MicroTime' },
  'meta.Duration': { kind: 'Duration', name: 'v1.Duration' },
  'meta.FieldsV1': { kind: 'any', name: 'v1.FieldsV1' },
  'runtime.RawExtension': { kind: 'any', name: 'runtime.RawExtension' },
};

const types = new Map<string, GoType>();

/** An API group's Go package, such as `core` or `autoscalingv2`. Undefined if the group is unknown. */
export function packageOf(group: string, version = ''): string | undefined {
  const name = (group.replace(/(\..*)?\.k8s\.io$/, '') || 'core') + (version === 'v2' ? version : '');
  return isPackage(name) ? name : undefined;
}

/** The Go struct for a kind, or undefined if the kind isn't built in. */
export function kindType(group: string, kind: string, version?: string): GoStruct | undefined {
  const name = packageOf(group, version);
  if (name === undefined || !lineOf(name, kind)?.includes('+meta.TypeMeta')) return undefined;
  return goType(`${name}.${kind}`) as GoStruct;
}

/** Looks up a type by a name such as `core.Container`. The types of its fields are resolved on first use. */
export function goType(name: string): GoType {
  const known = builtIn[name] ?? types.get(name);
  if (known) return known;
  const type = buildType(name);
  types.set(name, type);
  return type;
}

function buildType(name: string): GoType {
  if (name.startsWith('[]')) {
    const itemName = name.slice(2).replace('*', '');
    const item = (): GoType => goType(itemName);
    return {
      kind: 'list',
      get name() {
        return `[]${item().name}`;
      },
      get item() {
        return item();
      },
    };
  }
  const map = /^map\[(.+?)\](.+)$/.exec(name);
  if (map) {
    const value = (): GoType => goType(map[2] as string);
    return {
      kind: 'map',
      get name() {
        return `map[${goType(map[1] as string).name}]${value().name}`;
      },
      get value() {
        return value();
      },
    };
  }
  const [from = '', typeName = ''] = name.split('.');
  const line = lineOf(from, typeName);
  if (line === undefined) throw new Error(`there is no Go type ${name} in the tables of api/go-types`);
  const goName = `${/v\d$/.exec(from) ?? 'v1'}.${typeName}`;
  const isAlias = line[typeName.length] === '=';
  if (isAlias) return { ...goType(inPackage(from, line.slice(typeName.length + 1))), name: goName };
  const fields = new Map<string, GoField>();
  for (const field of fieldsOf(from, line)) fields.set(field.name, Object.assign(new LazyField(), field));
  return { kind: 'struct', name: goName, fields, atomic: line[typeName.length] === '%' };
}

interface FieldLine extends Omit<GoField, 'type'> {
  readonly typeName: string;
}

/** A Go struct field that looks up its type on first use. */
class LazyField {
  declare readonly typeName: string;
  #type: GoType | undefined;

  get type(): GoType {
    return (this.#type ??= goType(this.typeName));
  }
}

/** Parses a struct's fields from its line in the type table. Fields of embedded structs are included. */
const fieldsOf = (from: string, line: string): readonly FieldLine[] =>
  line
    .split(' ')
    .slice(1)
    .filter(Boolean)
    .flatMap((text) => (text.startsWith('+') ? embeddedFields(from, text) : fieldOf(from, text)));

function embeddedFields(from: string, text: string): readonly FieldLine[] {
  const [inner = '', typeName = ''] = inPackage(from, text.slice(1).replace('*', '')).split('.');
  const fields = fieldsOf(inner, lineOf(inner, typeName) ?? '');
  return fields.map((field) => ({ ...field, embedded: [typeName, ...field.embedded] }));
}

function fieldOf(from: string, text: string): FieldLine {
  const part =
    /^([\w$-]+)(?::(\*?)([\w.[\]*]+?))?(!?)(0?)(?:~(\w*))?\^?(?:#([\w,]*))?([%&]?)(?:@(\w+))?$/.exec(text);
  if (!part) throw new Error(`${text}: no field that go-types.ts can read`);
  const [, name = '', pointer, type = 'string', always, zero, mergeKey, keys, relation, initial] = part;
  return {
    name,
    typeName: inPackage(from, type),
    pointer: pointer === '*',
    always: always !== '',
    omitZero: zero !== '',
    embedded: [],
    mergeKey,
    listMapKeys: keys === undefined ? undefined : keys.split(',').filter((key) => key !== ''),
    atomic: relation === '' ? undefined : relation === '%',
    initial,
  };
}

/** Qualifies a type's name with its package. */
function inPackage(from: string, type: string): string {
  if (type === '[]byte') return type;
  const list = /^(\[\]\*?|map\[[^\]]+\])(.+)$/.exec(type);
  if (list) return `${qualifiedKey(from, list[1] as string)}${inPackage(from, list[2] as string)}`;
  return type.includes('.') || builtIn[type] ? type : `${from}.${type}`;
}

const qualifiedKey = (from: string, prefix: string): string =>
  prefix.replace(/^map\[([^\]]+)\]/, (_, key: string) => `map[${inPackage(from, key)}]`);

const lineOf = (packageName: string, type: string): string | undefined => linesOf(packageName).get(type);

/** Maps the name of each type in a Go package to the line of text that describes the type. */
const linesOf = memoized((packageName): ReadonlyMap<string, string> => {
  const lines = new Map<string, string>();
  for (const line of tableOf(packageName).split('\n')) {
    const typeName = /^\w+/.exec(line)?.[0];
    if (typeName) lines.set(typeName, line);
  }
  return lines;
});
