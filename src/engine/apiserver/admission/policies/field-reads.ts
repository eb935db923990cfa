/** Records which fields a policy's expressions read, so that a picture can show the reason for a verdict. */
import { CelMap, type CelValue } from '../../../cel/values.ts';
import type { FieldRead } from '../../trace-events.ts';

type Values = ReadonlyMap<string, CelValue>;

/** An expression that compares two whole objects reads every field of both. */
const READS_MAX = 200;

export class FieldReads {
  /** The variables to evaluate with. They behave like the original ones. */
  readonly values: Values;
  readonly #reads = new Map<string, FieldRead>();
  readonly #parents = new Set<string>();

  constructor(values: Values) {
    this.values = new Map([...values].map(([name, value]) => [name, this.#watched(value, [name])]));
  }

  /** The innermost fields that were read, in order. */
  get all(): FieldRead[] {
    return [...this.#reads].flatMap(([key, read]) => (this.#parents.has(key) ? [] : read));
  }

  #watched(value: CelValue, path: FieldRead['path']): CelValue {
    if (Array.isArray(value)) return value.map((item, index) => this.#watched(item, [...path, index]));
    if (!(value instanceof CelMap)) return value;
    const { entries, type } = value;
    const get = (key: CelValue): CelValue | undefined => {
      const field = entries.get(key);
      if (typeof key !== 'string' || this.#reads.size >= READS_MAX) return field;
      this.#record([...path, key], field);
      return field === undefined ? field : this.#watched(field, [...path, key]);
    };
    return new CelMap({ size: entries.size, keys: () => entries.keys(), get }, type);
  }

  #record(path: FieldRead['path'], value: CelValue | undefined): void {
    const key = path.join('\n');
    if (this.#reads.has(key)) return;
    this.#reads.set(key, value === undefined ? { path } : { path, value: textOf(value) });
    for (const depth of path.keys()) this.#parents.add(path.slice(0, depth).join('\n'));
  }
}

function textOf(value: CelValue): string {
  if (Array.isArray(value)) return `[${value.map(textOf).join(', ')}]`;
  if (value instanceof CelMap) return value.entries.size > 0 ? '{…}' : '{}';
  return String(value) || '""';
}
