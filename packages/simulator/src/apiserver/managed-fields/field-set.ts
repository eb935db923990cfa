/**
 * Sets of fields, as managedFields keep them: a tree of path elements, each written as in fieldsV1: `f:spec` for a
 * field, `k:{"name":"nginx"}` for the item of a list with that key, `v:"a"` for the member of a set.
 * Source: sigs.k8s.io/structured-merge-diff/v6/fieldpath.
 */
import { goQuote } from '../../api/encoding/go-quote.ts';

export type FieldPath = readonly string[];

/**
 * The `fieldsV1` of a managedFields entry: nested objects keyed by path element. The key `.` means that the
 * parent field itself is in the set, and not just its children.
 */
export interface FieldsV1 {
  readonly [element: string]: FieldsV1;
}

interface FieldNode {
  readonly isMember: boolean;
  readonly children: FieldSet;
}

/** Keeps all paths except those under `exclude`, or only those under `include`. `*` matches any element. */
export type FieldFilter =
  { readonly exclude: readonly FieldPath[] } | { readonly include: readonly FieldPath[] };

export class FieldSet {
  readonly #nodes = new Map<string, FieldNode>();

  static of(paths: Iterable<FieldPath>): FieldSet {
    const set = new FieldSet();
    for (const path of paths) set.insert(path);
    return set;
  }

  /** Parses `fieldsV1`. Throws an Error if it's malformed, and skips elements of an unknown kind. */
  static fromFieldsV1(fields: FieldsV1): FieldSet {
    const set = new FieldSet();
    for (const [element, below] of Object.entries(fields)) {
      if (element === '.') continue;
      if (element[1] !== ':') throw new Error(`missing colon: ${element}`);
      if (!kinds.includes(element.charAt(0))) continue;
      const children = FieldSet.fromFieldsV1(below);
      set.#put(canonical(element), '.' in below || children.isEmpty, children);
    }
    return set;
  }

  get isEmpty(): boolean {
    return this.#nodes.size === 0;
  }

  /** Adds a path. Its parents don't become members, and the empty path is ignored. */
  insert(path: FieldPath): void {
    const [element, ...rest] = path;
    if (element === undefined) return;
    const { isMember, children } = this.#node(element);
    if (rest.length > 0) children.insert(rest);
    this.#put(element, isMember || rest.length === 0, children);
  }

  has(path: FieldPath): boolean {
    const [element, ...rest] = path;
    if (element === undefined) return false;
    const node = this.#nodes.get(element);
    if (!node) return false;
    return rest.length === 0 ? node.isMember : node.children.has(rest);
  }

  /** The paths under an element, relative to that element. */
  below(element: string): FieldSet {
    return this.#nodes.get(element)?.children ?? empty;
  }

  union(other: FieldSet): FieldSet {
    const set = this.#mapped((node) => node);
    for (const [element, { isMember, children }] of other.#nodes) {
      const existing = set.#node(element);
      set.#put(element, existing.isMember || isMember, existing.children.union(children));
    }
    return set;
  }

  intersection(other: FieldSet): FieldSet {
    return this.#mapped(({ isMember, children }, element) => {
      const { isMember: isInOther, children: others } = other.#node(element);
      return { isMember: isMember && isInOther, children: children.intersection(others) };
    });
  }

  /** Removes the other set's members, but keeps the paths under them. */
  difference(other: FieldSet): FieldSet {
    return this.#mapped(({ isMember, children }, element) => {
      const { isMember: isInOther, children: others } = other.#node(element);
      return { isMember: isMember && !isInOther, children: children.difference(others) };
    });
  }

  /** Removes the other set's members and all paths under them. */
  recursiveDifference(other: FieldSet): FieldSet {
    return this.#mapped(({ isMember, children }, element) => {
      const { isMember: isInOther, children: others } = other.#node(element);
      return isInOther
        ? { isMember: false, children: empty }
        : { isMember, children: children.recursiveDifference(others) };
    });
  }

  filter(filter: FieldFilter | undefined): FieldSet {
    if (!filter) return this;
    return 'exclude' in filter
      ? this.recursiveDifference(FieldSet.of(filter.exclude))
      : this.#including(filter.include);
  }

  /** Keeps the paths that match a pattern, along with their parents and children. */
  #including(patterns: readonly FieldPath[]): FieldSet {
    if (patterns.some((pattern) => pattern.length === 0)) return this;
    return this.#mapped(({ isMember, children }, element) => {
      const matching = patterns.filter(([first]) => first === '*' || first === element);
      return matching.length === 0
        ? { isMember: false, children: empty }
        : { isMember, children: children.#including(matching.map(([, ...rest]) => rest)) };
    });
  }

  /** Adds each parent path for which `isNamed` is true as a member. */
  withMembers(isNamed: (path: FieldPath) => boolean, path: FieldPath = []): FieldSet {
    return this.#mapped(({ isMember, children }, element) => {
      const childPath = [...path, element];
      return {
        isMember: isMember || (!children.isEmpty && isNamed(childPath)),
        children: children.withMembers(isNamed, childPath),
      };
    });
  }

  /** Yields all members in order, with parents before their children. */
  *paths(prefix: FieldPath = []): Generator<FieldPath> {
    const nodes = this.#sorted();
    for (const [element, { isMember }] of nodes) if (isMember) yield [...prefix, element];
    for (const [element, { children }] of nodes) yield* children.paths([...prefix, element]);
  }

  toFieldsV1(): FieldsV1 {
    return Object.fromEntries(
      this.#sorted().map(([element, { isMember, children }]) => [
        element,
        { ...(isMember && !children.isEmpty && { '.': {} }), ...children.toFieldsV1() },
      ]),
    );
  }

  #node(element: string): FieldNode {
    return this.#nodes.get(element) ?? { isMember: false, children: new FieldSet() };
  }

  #put(element: string, isMember: boolean, children: FieldSet): void {
    if (isMember || !children.isEmpty) this.#nodes.set(element, { isMember, children });
  }

  #mapped(change: (node: FieldNode, element: string) => FieldNode): FieldSet {
    const set = new FieldSet();
    for (const [element, node] of this.#nodes) {
      const { isMember, children } = change(node, element);
      set.#put(element, isMember, children);
    }
    return set;
  }

  #sorted(): [string, FieldNode][] {
    return [...this.#nodes].sort(([a], [b]) => compareElements(a, b));
  }
}

const empty = new FieldSet();

/** Formats a path for a conflict message, such as `.spec.containers[name="nginx"].image`. */
export const formatFieldPath = (path: FieldPath): string => path.map(formatPathElement).join('');

export const fieldElement = (name: string): string => `f:${name}`;
export const keyElement = (key: Readonly<Record<string, unknown>>): string =>
  `k:${JSON.stringify(Object.fromEntries(Object.entries(key).sort(([a], [b]) => compare(a, b))))}`;
export const valueElement = (value: unknown): string => `v:${JSON.stringify(value)}`;

/** The prefix letters of path elements, in sort order: field, key, value, index. */
const kinds = 'fkvi';

/** Normalizes a path element, so that the order of a key's fields doesn't matter. */
function canonical(element: string): string {
  if (element.startsWith('k:')) return keyElement(JSON.parse(element.slice(2)));
  if (element.startsWith('v:')) return valueElement(JSON.parse(element.slice(2)));
  return element;
}

export function formatPathElement(element: string): string {
  const rest = element.slice(2);
  if (element.startsWith('f:')) return `.${rest}`;
  if (element.startsWith('i:')) return `[${rest}]`;
  if (element.startsWith('v:')) return `[=${valueText(JSON.parse(rest))}]`;
  const fields = Object.entries(JSON.parse(rest) as Record<string, unknown>);
  return `[${fields.map(([name, value]) => `${name}=${valueText(value)}`).join(',')}]`;
}

const valueText = (value: unknown): string => (typeof value === 'string' ? goQuote(value) : String(value));

function compareElements(a: string, b: string): number {
  const byKind = kinds.indexOf(a.charAt(0)) - kinds.indexOf(b.charAt(0));
  if (byKind !== 0) return byKind;
  const [one, other] = [a.slice(2), b.slice(2)];
  if (a.startsWith('f:')) return compare(one, other);
  if (a.startsWith('i:')) return Number(one) - Number(other);
  const [left, right] = [JSON.parse(one), JSON.parse(other)];
  return a.startsWith('v:') ? compareValues(left, right) : compareKeys(left, right);
}

function compareKeys(a: Record<string, unknown>, b: Record<string, unknown>): number {
  const [left, right] = [Object.entries(a), Object.entries(b)];
  for (const [index, [name, value]] of left.entries()) {
    const [otherName, otherValue] = right[index] ?? [];
    if (otherName === undefined) return 1;
    const order = compare(name, otherName) || compareValues(value, otherValue);
    if (order !== 0) return order;
  }
  return left.length - right.length;
}

/** Sorts numbers first, then strings, then booleans. */
function compareValues(a: unknown, b: unknown): number {
  if (typeof a !== typeof b) return valueTypes.indexOf(typeof a) - valueTypes.indexOf(typeof b);
  return compare(a as string, b as string);
}

const valueTypes: readonly string[] = ['number', 'string', 'boolean'];

const compare = <T extends string | number>(a: T, b: T): number => (a < b ? -1 : a > b ? 1 : 0);
