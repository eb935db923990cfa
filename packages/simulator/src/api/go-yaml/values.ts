/**
 * Converts YAML nodes to JSON values. It handles merge keys, duplicate and non-string keys, and aliases.
 * Source: go.yaml.in/yaml/v2 decode.go; sigs.k8s.io/yaml `convertToJSONableObject`.
 */
import { type Alias, isAlias, isMap, isScalar, isSeq, type Node, Scalar, type YAMLMap } from 'yaml';
import { goSyntax } from '../encoding/go-values.ts';
import { ParseError } from '../go-json/json-values.ts';
import { DEPTH_MAX } from './grammar.ts';
import { scalarValue } from './scalars.ts';

/** A map's fields, indexed by their keys in Go syntax, so that `1` and `"1"` are different keys. */
type Fields = Map<string, readonly [key: string, value: unknown]>;

export class YamlConverter {
  readonly duplicates: string[] = [];
  readonly #lineOf: (at: number) => number;
  readonly #anchors = new Map<string, Node>();
  /** The node that each alias refers to. It's remembered because a later anchor may reuse the name. */
  readonly #targets = new Map<Alias, Node>();
  readonly #expandingAliases = new Set<Alias>();
  #depth = 0;
  #count = 0;
  #countInAliases = 0;

  constructor(lineOf: (at: number) => number) {
    this.#lineOf = lineOf;
  }

  /** Converts a node to a JSON value. Throws a ParseError if it can't. */
  convert(node: unknown): unknown {
    this.#count++;
    if (this.#expandingAliases.size > 0) this.#countInAliases++;
    this.#checkAliasing();
    if (++this.#depth > DEPTH_MAX) throw new ParseError(`yaml: exceeded max depth of ${DEPTH_MAX}`);
    const value = this.#value(node);
    this.#depth--;
    return value;
  }

  #value(node: unknown): unknown {
    if (isAlias(node)) return this.#aliased(node, (target) => this.convert(target));
    this.#recordAnchor(node);
    if (isMap(node)) {
      const fields: Fields = new Map();
      this.#fill(fields, node);
      return Object.fromEntries(fields.values());
    }
    if (isSeq(node)) return node.items.map((item) => this.convert(item));
    if (!isScalar(node)) return null;
    const value = scalarValue(node.source ?? '', node.tag, node.type === Scalar.PLAIN);
    if (typeof value === 'number' && !Number.isFinite(value))
      throw new ParseError(`json: unsupported value: ${goNumber(value)}`);
    return value;
  }

  #recordAnchor(node: unknown): void {
    const { anchor } = (node ?? {}) as { anchor?: string };
    if (anchor !== undefined) this.#anchors.set(anchor, node as Node);
  }

  #aliased<T>(alias: Alias, read: (target: Node) => T): T {
    const target = this.#targets.get(alias) ?? (this.#anchors.get(alias.source) as Node);
    if (this.#expandingAliases.has(alias))
      throw new ParseError(`yaml: anchor '${alias.source}' value contains itself`);
    this.#targets.set(alias, target);
    this.#expandingAliases.add(alias);
    const value = read(target);
    this.#expandingAliases.delete(alias);
    return value;
  }

  /**
   * Throws if too many nodes come from aliases, as in a "billion laughs" document.
   * Source: `decoder.unmarshal` and `allowedAliasRatio`.
   */
  #checkAliasing(): void {
    if (this.#countInAliases <= 100 || this.#count <= 1000) return;
    const above = Math.min(Math.max(this.#count - 400_000, 0) / 3_600_000, 1);
    if (this.#countInAliases / this.#count > 0.99 - 0.89 * above)
      throw new ParseError('yaml: document contains excessive aliasing');
  }

  /** Adds a YAML map's fields to `fields`. */
  #fill(fields: Fields, map: YAMLMap): void {
    for (const { key, value } of map.items) {
      if (isMergeKey(key)) {
        this.#merge(fields, value);
        continue;
      }
      const [text, shown] = this.#key(key, value);
      const item = this.convert(value);
      if (fields.has(shown)) {
        const line = this.#lineOf((value as Node | null)?.range?.[0] ?? 0);
        this.duplicates.push(`line ${line}: key ${shown} already set in map`);
      }
      fields.set(shown, [text, item]);
    }
  }

  /** Adds the fields of a `<<` merge key. If the map sets one of these fields again, it's a duplicate. */
  #merge(fields: Fields, from: unknown): void {
    // Merge a list of maps in reverse, so that the first map wins.
    for (const map of isSeq(from) ? from.items.toReversed() : [from]) this.#mergeMap(fields, map);
  }

  #mergeMap(fields: Fields, from: unknown): void {
    if (isAlias(from)) return this.#aliased(from, (target) => this.#mergeMap(fields, target));
    if (!isMap(from)) throw new ParseError('yaml: map merge requires map or sequence of maps as the value');
    this.#recordAnchor(from);
    this.#fill(fields, from);
  }

  /** Returns a key as a JSON string, and in Go syntax. */
  #key(node: unknown, value: unknown): readonly [text: string, shown: string] {
    const source = isScalar(node) && node.type === Scalar.PLAIN ? (node.source ?? '') : '';
    if (/^[-+]?\.(?:inf|nan)$/i.test(source)) return [source.toLowerCase().replace('+', ''), source];
    const key = this.convert(node);
    if (typeof key === 'object' && key !== null)
      throw new ParseError(`yaml: invalid map key: ${goSyntax(key, 'interface {}')}`);
    if (key === null) {
      const shown = goSyntax(this.convert(value), 'interface {}').replace(/^interface \{\}\(nil\)$/, '<nil>');
      throw new ParseError(`unsupported map key of type: %!s(<nil>), key: <nil>, value: ${shown}`);
    }
    const isFloat = typeof key === 'number' && /^[-+\d_]*[.eE]/.test(source);
    return [isFloat ? float32Text(key) : String(key), goSyntax(key)];
  }
}

const isMergeKey = (key: unknown): boolean =>
  isScalar(key) &&
  key.source === '<<' &&
  (key.tag === 'tag:yaml.org,2002:merge' || (key.type === Scalar.PLAIN && (key.tag ?? '!') === '!'));

const goNumber = (value: number): string => (Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf');

/** Formats a float key like `strconv.FormatFloat(value, 'g', -1, 32)`, as sigs.k8s.io/yaml does. */
function float32Text(value: number): string {
  const single = Math.fround(value);
  const shortest = [1, 2, 3, 4, 5, 6, 7, 8].find(
    (digits) => Math.fround(Number(value.toPrecision(digits))) === single,
  );
  const rounded = Number(value.toPrecision(shortest ?? 9));
  const size = Math.abs(rounded);
  if (size === 0 || (size >= 1e-4 && size < 1e6)) return String(rounded);
  return rounded.toExponential().replace(/(?<=e[+-])(?=\d$)/, '0');
}
