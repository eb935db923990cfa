/**
 * Changes one field of a YAML file. Printing the parsed file again would also change the reader's indentation and
 * quotes, so this only replaces the characters of that field.
 */
import {
  type Alias,
  Document,
  isAlias,
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
  isSeq,
  Lexer,
  type Node,
  type Pair,
  parseAllDocuments,
  visit,
  type YAMLMap,
  type YAMLSeq,
} from 'yaml';
import type { Range } from '../../../../explain/code/search-code.ts';
import { AmbiguousSettingError, replaceRange } from './place.ts';

/** Selects one document in a YAML file. By default, the field's path decides (see `fits`). */
export interface DocumentSelector {
  readonly kind?: string;
  readonly name?: string;
}

/** One resolved key of the path: the containing map or list, the entry in it, and the entry's value. */
interface Level {
  readonly parent: YAMLMap | YAMLSeq;
  readonly entry: Pair | Node;
  readonly node: unknown;
}

export class YamlField {
  readonly #text: string;
  readonly #document: Document;
  readonly #path: readonly string[];
  /** One level for each key of the path, up to the first key that's missing from the file. */
  readonly #levels: Level[] = [];

  /**
   * Locates a field. Returns undefined if the file has neither the field nor a parent that it can be added
   * to.
   */
  static find(
    text: string,
    path: readonly string[],
    { kind, name }: DocumentSelector,
  ): YamlField | undefined {
    const all = documentsIn(text).filter(
      (each) =>
        isMap(each.contents) &&
        (!kind || each.get('kind') === kind) &&
        (!name || each.getIn(['metadata', 'name']) === name),
    );
    const fitting = all.filter((each) => fits(each, path));
    const [document, other] = fitting.length > 0 ? fitting : all;
    if (other)
      throw AmbiguousSettingError.among(
        text,
        ...[document, other].map((each) => each?.contents?.range?.[0] ?? 0),
      );
    const field = document && new YamlField(text, document, path);
    const deepest = field && field.#missing.length > 0 && field.#deepest;
    // Don't edit through an alias or a merge key, because the value is shared with another part of the file.
    if (isAlias(deepest) || (isMap(deepest) && deepest.items.some(({ key }) => isMerge(key))))
      throw new AmbiguousSettingError(
        `uses a YAML anchor, so edit line ${text.slice(0, deepest.range?.[0]).split('\n').length} yourself`,
      );
    return field && (field.#missing.length === 0 || isCollection(field.#deepest) || isEmpty(field.#deepest))
      ? field
      : undefined;
  }

  private constructor(text: string, document: Document, path: readonly string[]) {
    this.#text = text;
    this.#document = document;
    this.#path = path;
    for (const key of path) {
      const parent = this.#deepest;
      if (!isCollection(parent)) break;
      const entry = isMap(parent)
        ? parent.items.findLast((pair) => String(pair.key) === key)
        : (key === '0' && this.#mainContainer(parent)) || parent.items[Number(key)];
      if (!isPair(entry) && !isNode(entry)) break;
      this.#levels.push({ parent, entry, node: isPair(entry) ? entry.value : entry });
    }
  }

  /**
   * Resolves `containers.0` in a Pod with several containers, where a sidecar may come first. The main
   * container is named after its Pod, or is called nginx.
   */
  #mainContainer({ items }: YAMLSeq): unknown {
    if (this.#path[this.#levels.length - 1] !== 'containers' || items.length < 2) return undefined;
    const names = [this.#document.getIn(['metadata', 'name']), 'nginx'];
    const main = items.find((item) => isMap(item) && names.includes(item.get('name')));
    if (!main) throw AmbiguousSettingError.among(this.#text, ...items.map((item) => this.#rangeOf(item)[0]));
    return main;
  }

  get #deepest(): unknown {
    return this.#levels.length > 0 ? this.#levels.at(-1)?.node : this.#document.contents;
  }

  get #missing(): readonly string[] {
    return this.#path.slice(this.#levels.length);
  }

  /** The entry that `remove` deletes: the field, or its highest ancestor that contains nothing else. */
  get #outermost(): Level | undefined {
    if (this.#missing.length > 0) return undefined;
    return this.#levels.findLast(({ parent }, depth) => depth === 0 || parent.items.length > 1);
  }

  /** The field's value, or undefined if it's missing or null. */
  get value(): unknown {
    return this.#missing.length === 0 ? (this.#valueOf(this.#deepest) ?? undefined) : undefined;
  }

  #valueOf(node: unknown): unknown {
    try {
      return isNode(node) ? node.toJS(this.#document) : undefined;
    } catch {
      throw AmbiguousSettingError.edited(this.#text, this.#rangeOf(node)[0]); // An alias has no anchor.
    }
  }

  /** The range of the value in the file's text. */
  get range(): Range {
    return this.#rangeOf(this.#deepest);
  }

  /** The range that `remove` deletes. */
  get lines(): Range | undefined {
    return this.#outermost && this.#rangeOf(this.#outermost.entry);
  }

  /** Returns the file's text with the field set to `value`. Creates any missing parents. */
  set(value: unknown): string {
    const [text, node, entry] = [this.#text, this.#deepest, this.#levels.at(-1)?.entry];
    const added = this.#missing.reduceRight(
      (inner, key) => (/^\d+$/.test(key) ? [inner] : { [key]: inner }),
      value,
    );
    if (this.#missing.length > 0 && isCollection(node)) {
      if (!node.flow) return this.#insertBelow(node, added, 0);
      const last = node.items.at(-1);
      const at = last ? this.#rangeOf(last)[1] : this.range[0] + 1;
      return replaceRange(text, [at, at], (last ? ', ' : '') + print(added, true).slice(1, -1));
    }
    if (!isPair(entry)) return this.#replace(this.range, print(added, true), node);
    const isBlank = this.range[0] === this.range[1] && !this.#levels.at(-1)?.parent.flow;
    if (isBlank && typeof added === 'object') return this.#insertBelow(entry, added, 2);
    const isInFlow = typeof added === 'object' || this.#levels.at(-1)?.parent.flow;
    const anchor = isNode(node) && node.anchor;
    return this.#replace(
      [this.#rangeOf(entry.key)[1], this.#rangeOf(entry)[1]],
      `: ${anchor ? `&${anchor} ` : ''}${print(added, isInFlow)}`,
      node,
    );
  }

  /** Returns the file with another item at the end of this list. `source` starts with its dash. */
  append(source: string, value: unknown): string {
    const list = this.#deepest;
    if (!isSeq(list) || list.flow) return this.set([this.value ?? [], value].flat());
    const [from, to] = this.range;
    const end = this.#lineEnd(to);
    return replaceRange(
      this.#text,
      [end, end],
      `\n${source.replace(/^/gm, ' '.repeat(this.#columnOf(from)))}`,
    );
  }

  /** Returns the file without the field, and without the parents that held nothing else. */
  remove(): string {
    if (!this.#outermost) return this.#text;
    const { parent, entry } = this.#outermost;
    const [from, to] = this.#rangeOf(entry);
    const index = (parent.items as unknown[]).indexOf(entry);
    const [previous, next] = [parent.items[index - 1], parent.items[index + 1]];
    const lineBreak = this.#text.lastIndexOf('\n', from);
    const followsDash = isMap(parent) && this.#text.slice(lineBreak + 1, from).trim() !== '';
    if (next && (parent.flow || followsDash)) return this.#replace([from, this.#rangeOf(next)[0]], '');
    if (parent.flow) return this.#replace([previous ? this.#rangeOf(previous)[1] : from, to], '');
    return this.#replace([Math.max(0, lineBreak), this.#lineEnd(to)], '');
  }

  #insertBelow(node: unknown, value: unknown, deeper: number): string {
    const [from, to] = this.#rangeOf(node);
    const end = this.#lineEnd(to);
    return replaceRange(
      this.#text,
      [end, end],
      `\n${print(value).replace(/^/gm, ' '.repeat(this.#columnOf(from) + deeper))}`,
    );
  }

  /**
   * Replaces a range, and moves its comments onto separate lines below. `anchored` is a node whose YAML
   * anchor (`&name`) stays in place.
   */
  #replace([from, to]: Range, insert: string, anchored?: unknown): string {
    const text = this.#withMovedAnchors([from, to], anchored);
    const old = this.#text.slice(from, to);
    const indentation = /\n */.exec(old)?.[0] ?? '\n';
    const comments = [...new Lexer().lex(old)].filter((token) => token.startsWith('#'));
    const end = `${text}\n`.indexOf('\n', to);
    const below = comments.map((comment) => indentation + comment).join('');
    return replaceRange(text, [from, end], insert + text.slice(to, end) + below);
  }

  /**
   * Preserves the YAML anchors in a range that's about to be replaced, by moving each anchor and its value to
   * its first alias after the range.
   */
  #withMovedAnchors([from, to]: Range, anchored: unknown): string {
    const firstAliases = new Map<Node, Alias>();
    visit(this.#document, {
      Alias: (_, alias) => {
        const node = alias.resolve(this.#document);
        const [start] = this.#rangeOf(node);
        const isOrphan = start >= from && start <= to && this.#rangeOf(alias)[0] >= to;
        if (node && node !== anchored && isOrphan && !firstAliases.has(node)) firstAliases.set(node, alias);
      },
    });
    return [...firstAliases].reduceRight(
      (text, [node, alias]) =>
        replaceRange(text, this.#rangeOf(alias), `&${alias.source} ${print(this.#valueOf(node), true)}`),
      this.#text,
    );
  }

  #lineEnd(offset: number): number {
    return `${this.#text}\n`.indexOf('\n', offset);
  }

  #columnOf(offset: number): number {
    return this.#text.slice(this.#text.lastIndexOf('\n', offset) + 1, offset).replace('\ufeff', '').length;
  }

  /**
   * Returns a node's range, without the trailing comments and line breaks that the parser counts as part of a
   * block.
   */
  #rangeOf(node: unknown): Range {
    if (isPair(node)) {
      const [key, value] = [this.#rangeOf(node.key), this.#rangeOf(node.value ?? node.key)];
      return [key[0], this.#text.slice(0, value[1]).trimEnd().length];
    }
    const [from = 0, to = 0] = (isNode(node) && node.range) || [];
    if (isCollection(node) && !node.flow) return [from, this.#rangeOf(node.items.at(-1))[1]];
    return [from, from + this.#text.slice(from, to).trimEnd().length];
  }
}

/**
 * Whether a path applies to a document: the document has the path up to its first list index, or it's a Pod
 * and the path starts with `spec`.
 */
function fits(document: Document, path: readonly string[]): boolean {
  const list = path.findIndex((key) => /^\d+$/.test(key));
  const hasPod = document.hasIn(['spec', 'containers']) && path[0] === 'spec';
  return document.hasIn(list < 0 ? path : path.slice(0, list)) || hasPod;
}

const isMerge = (key: unknown): boolean => isScalar(key) && key.source === '<<';

const isEmpty = (node: unknown): boolean => node === null || (isScalar(node) && node.value === null);

/**
 * Formats a value in the usual style of manifests. Uses YAML 1.1, like kubectl, so the string `yes` gets
 * quotes.
 */
function print(value: unknown, isInFlow = false): string {
  const document = new Document(isInFlow ? [value] : value, { version: '1.1', flow: isInFlow });
  visit(document, (_, node) => void (isSeq(node) && node.items.every(isScalar) && (node.flow = true)));
  const text = document
    .toString({
      directives: false,
      indentSeq: false,
      lineWidth: 0,
      flowCollectionPadding: false,
      blockQuote: false,
      doubleQuotedAsJSON: true,
    })
    .trimEnd();
  return isInFlow ? text.slice(1, -1) : text;
}

/** Caches parsed files, because each control reads its file whenever the picture is drawn. */
const parseCache = new Map<string, readonly Document[]>();
const PARSE_CACHE_MAX = 16;

function documentsIn(text: string): readonly Document[] {
  const documents =
    parseCache.get(text) ??
    parseAllDocuments(text, { version: '1.1', uniqueKeys: false, logLevel: 'silent' });
  if (parseCache.size >= PARSE_CACHE_MAX) parseCache.clear();
  parseCache.set(text, documents);
  return documents;
}
