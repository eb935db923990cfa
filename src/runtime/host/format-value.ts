/**
 * The text that console.log prints for a value, the same in every browser and in Node: `{ a: 1, b: [ 'x' ] }`.
 * It never throws and never calls a getter twice, and it stops at a depth, so that a cluster may be logged.
 */
const DEPTH = 3;
const ITEMS_MAX = 100;
const LINE_WIDTH = 76;

const plain = (value: unknown): string => (typeof value === 'string' ? value : formatValue(value));

const placeholders: Readonly<Record<string, (value: never) => unknown>> = {
  s: (value: unknown) => (hasOwnText(value) ? String(value) : value),
  d: (value: unknown) => (typeof value === 'bigint' ? value : Number(value)),
  i: (value: string | bigint) => (typeof value === 'bigint' ? value : Number.parseInt(value, 10)),
  f: Number.parseFloat,
  j: JSON.stringify,
  c: () => '',
};

const hasOwnText = (value: unknown): boolean => !`${Object(value).toString}`.includes('[native code]');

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

/** @param depth how many levels of objects to print inside the value */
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
    const shown = Object(value)[Symbol.for('nodejs.util.inspect.custom')];
    // Node.js's own classes expect arguments that only Node.js has.
    const object = shown?.length === 0 ? shown.call(value) : value;
    const inside = [...path, value as object];
    return typeof object === 'object'
      ? formatObject(object, (item) => format(item, inside, depth), '  '.repeat(path.length))
      : String(object);
  } catch (error) {
    return `[a value that can't be shown: ${String(error)}]`; // The reader's getter or proxy threw.
  }
}

function formatObject(value: object, inner: (item: unknown) => string, indent: string): string {
  if (Array.isArray(value)) return wrap('[', itemsOf(value, inner), ']', indent);
  if (value instanceof Map) {
    const items = [...value].map(([key, item]) => `${inner(key)} => ${inner(item)}`);
    return wrap(`Map(${value.size}) {`, items, '}', indent);
  }
  if (value instanceof Set) return wrap(`Set(${value.size}) {`, [...value].map(inner), '}', indent);
  if (ArrayBuffer.isView(value)) return `[${value.constructor.name}, ${value.byteLength} bytes]`;
  if (value instanceof Promise) return '[Promise: write `await` to see its value]';
  const name = classNameOf(value);
  const field = ([key, item]: [string, unknown]): string => `${propertyName(key)}: ${inner(item)}`;
  const entries = Object.entries(value);
  if (!(value instanceof Error)) return wrap(name ? `${name} {` : '{', entries.map(field), '}', indent);
  const title = `${(value.name === 'Error' && name) || value.name}: ${value.message}`;
  const items = entries.filter(([key]) => !/^(?:name|message|cause|calledAt|chain)$/.test(key)).map(field);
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

/** The minifier leaves the engine's classes one or two letters. Unlike a reader's, they're written `class{` or `class e{`. */
function classNameOf(value: object): string | undefined {
  const type = Object.getPrototypeOf(value)?.constructor;
  const name: string = type?.name ?? 'Object';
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
