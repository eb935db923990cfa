/**
 * Formats values for console.log, identically in every browser and in Node: `{ a: 1, b: [ 'x' ] }`. It never
 * throws or calls a getter twice, and it limits the depth, so that even a whole cluster can be logged.
 */
const DEPTH = 3;
const ITEMS_MAX = 100;
const LINE_WIDTH = 76;

/**
 * The getters to print for built-in classes without own fields. They're listed here because browsers differ.
 */
const GETTERS: Readonly<Record<string, readonly string[]>> = {
  URL: [
    'href',
    'origin',
    'protocol',
    'host',
    'hostname',
    'port',
    'pathname',
    'search',
    'searchParams',
    'hash',
  ],
  Request: ['method', 'url', 'headers', 'bodyUsed'],
  Response: ['status', 'statusText', 'ok', 'headers', 'bodyUsed'],
  Blob: ['size', 'type'],
  ArrayBuffer: ['byteLength'],
};

type Pair = readonly [key: unknown, item: unknown];

const plain = (value: unknown): string => (typeof value === 'string' ? value : formatValue(value));

const placeholders: Readonly<Record<string, (value: never) => unknown>> = {
  s: (value: unknown) => (hasCustomToString(value) ? String(value) : value),
  d: (value: unknown) => (typeof value === 'bigint' ? value : Number(value)),
  i: (value: string | bigint) => (typeof value === 'bigint' ? value : Number.parseInt(value, 10)),
  f: Number.parseFloat,
  j: JSON.stringify,
  c: () => '',
};

const hasCustomToString = (value: unknown): boolean => !`${Object(value).toString}`.includes('[native code]');

/** Fills in placeholders such as `%s`, and prints strings without quotes, as `console.log` does. */
export function formatArguments(values: readonly unknown[]): string {
  const [first, ...rest] = values;
  if (typeof first !== 'string' || rest.length === 0) return values.map(plain).join(' ');
  const text = first.replace(/%([sdifjoOc%])/g, (whole, letter: string) => {
    if (letter === '%') return letter;
    if (rest.length === 0) return whole;
    const value = rest.shift();
    try {
      return plain((placeholders[letter] ?? formatValue)(value as never));
    } catch {
      return formatValue(value); // It has a cycle, or can't be a number.
    }
  });
  return [text, ...rest.map(plain)].join(' ');
}

/** Formats one value. `depth` is how many levels of nested objects are printed. */
export function formatValue(value: unknown, depth: number = DEPTH): string {
  return format(value, [], depth);
}

function format(value: unknown, path: readonly object[], depth: number): string {
  if (typeof value === 'string') return quote(value);
  if (typeof value === 'bigint') return `${value}n`;
  if (Object(value) !== value) return Object.is(value, -0) ? '-0' : String(value);
  if (path.includes(value as object)) return '[Circular]';
  try {
    if (typeof value === 'function')
      return /^class\b/.test(`${value}`)
        ? `[class ${value.name}]`
        : `[Function${value.name && `: ${value.name}`}]`;
    if (value instanceof Date) return value.toJSON() ?? 'Invalid Date';
    if (value instanceof RegExp) return `${value}`;
    if (path.length > depth && !(value instanceof Error)) return Array.isArray(value) ? '[…]' : '{…}';
    // As in Node.js, an object can say what to print in its place.
    const customInspect = Object(value)[Symbol.for('nodejs.util.inspect.custom')];
    // Only call a hook without parameters. The hooks of Node's own classes need arguments that we don't have.
    const object = customInspect?.length === 0 ? customInspect.call(value) : value;
    const inside = [...path, value as object];
    return typeof object === 'object'
      ? formatObject(object, (item) => format(item, inside, depth), '  '.repeat(path.length))
      : String(object);
  } catch (error) {
    return `[a value that can't be shown: ${String(error)}]`; // The reader's proxy threw.
  }
}

function formatObject(value: object, inner: (item: unknown) => string, indent: string): string {
  if (Array.isArray(value)) return wrap('[', itemsOf(value, inner), ']', indent);
  const pair = ([key, item]: Pair): string => `${inner(key)} => ${inner(item)}`;
  if (value instanceof Map) return wrap(`Map(${value.size}) {`, [...value].map(pair), '}', indent);
  if (value instanceof Set) return wrap(`Set(${value.size}) {`, [...value].map(inner), '}', indent);
  if (ArrayBuffer.isView(value)) return `[${value.constructor.name}, ${value.byteLength} bytes]`;
  if (value instanceof Promise) return '[Promise: write `await` to see its value]';
  const tag = Object.prototype.toString.call(value).slice('[object '.length, -1);
  if (tag === 'URLSearchParams' || tag === 'Headers')
    return wrap(`${tag} {`, [...(value as Iterable<Pair>)].map(pair), '}', indent);
  // Don't iterate these, because that would use up their items, or run the reader's code.
  if (tag === 'Generator' || tag.includes('Iterator'))
    return `[${tag}: write \`[...value]\` to see its items]`;
  if (tag === 'AsyncGenerator') return `[${tag}: write \`for await\` to see its items]`;
  if (tag === 'WeakMap' || tag === 'WeakSet') return `${tag} { <items unknown> }`;
  const name = GETTERS[tag] ? tag : classNameOf(value);
  const field = (key: string): string => {
    try {
      return `${propertyName(key)}: ${inner(Reflect.get(value, key))}`;
    } catch (error) {
      return `${propertyName(key)}: [its getter threw ${inner(error)}]`;
    }
  };
  const keys = GETTERS[tag] ?? Object.keys(value);
  if (!(value instanceof Error)) return wrap(name ? `${name} {` : '{', keys.map(field), '}', indent);
  const title = `${(value.name === 'Error' && name) || value.name}: ${value.message}`;
  const items = keys.filter((key) => !/^(?:name|message|cause|calledAt|chain)$/.test(key)).map(field);
  if (value.cause !== undefined) items.push(`[cause]: ${inner(value.cause)}`);
  return items.length > 0 ? wrap(`${title} {`, items, '}', indent) : title;
}

function itemsOf(array: readonly unknown[], inner: (item: unknown) => string): string[] {
  const items: string[] = [];
  let next = 0;
  const skipTo = (index: number): void => {
    if (index > next) items.push(`<${index - next} empty item${index - next > 1 ? 's' : ''}>`);
    next = index + 1;
  };
  array.forEach((item, index) => {
    skipTo(index);
    items.push(inner(item));
  });
  skipTo(array.length);
  return items;
}

/**
 * Returns an object's class name, or undefined for plain objects and the engine's minified classes. Those
 * have names of one or two letters, and their source starts like `class{` or `class e{`.
 */
function classNameOf(value: object): string | undefined {
  const type = Object.getPrototypeOf(value)?.constructor;
  const name: string = typeof type === 'function' ? type.name : 'Object';
  return name !== 'Object' && (name.length > 2 || /^(?:class [A-Z{]|function)/.test(`${type}`))
    ? name
    : undefined;
}

function wrap(open: string, items: string[], close: string, indent: string): string {
  if (items.length === 0) return `${open}${close}`;
  const shown = items.slice(0, ITEMS_MAX);
  if (items.length > ITEMS_MAX) shown.push(`… ${items.length - ITEMS_MAX} more`);
  const line = `${open} ${shown.join(', ')} ${close}`;
  if (line.length + indent.length <= LINE_WIDTH && !line.includes('\n')) return line;
  return `${open}\n${shown.map((item) => `${indent}  ${item}`).join(',\n')}\n${indent}${close}`;
}

function propertyName(key: string): string {
  return /^[A-Za-z_$][\w$]*$/.test(key) ? key : quote(key);
}

function quote(text: string): string {
  return text.includes("'")
    ? JSON.stringify(text)
    : `'${JSON.stringify(text).slice(1, -1).replace(/\\"/g, '"')}'`;
}
