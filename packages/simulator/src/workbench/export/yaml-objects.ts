/** Splits YAML into documents, and a large List into its items, so that only one object is parsed at a time. */
import { readYaml } from '../../api/go-yaml/read-yaml.ts';
import type { Kinds } from './fields.ts';
import { indentOf, isBlankOrComment, isDash, readKubectlYaml } from './kubectl-yaml.ts';
import { findInvalidCharacter } from './paste-mistakes.ts';
import { InputError } from './shape.ts';

/** Receives the parsed objects of a file, each with the line that it starts on. */
export interface ObjectSink {
  readonly kinds: Kinds;
  add(value: unknown, itemKind?: string, line?: number): void;
}

interface Part {
  readonly firstLine: number;
  readonly lines: string[];
}

export class YamlObjectReader {
  readonly #cluster: ObjectSink;
  readonly #isLarge: boolean;
  #lineNumber = 0;
  #document: Part | undefined;
  #firstKey: string | undefined;
  #item: Part | undefined;
  #inItems = false;
  #itemIndent: number | undefined;

  /** @param isLarge whether to split Lists and use the fast parser, which doesn't find every mistake */
  constructor(cluster: ObjectSink, isLarge: boolean) {
    this.#cluster = cluster;
    this.#isLarge = isLarge;
  }

  line(line: string): void {
    this.#lineNumber++;
    if (this.#inItems && this.#itemLine(line)) return;
    if (/^(?:---|\.\.\.)(?:\s|$)|^%YAML/.test(line)) {
      this.end();
      if (/^---\s+[{[]/.test(line)) this.#documentLine(line.slice(3));
    } else if (this.#document || !isBlankOrComment(line, indentOf(line))) this.#documentLine(line);
  }

  end(): void {
    this.#endItem();
    if (this.#document) this.#cluster.add(this.#parse(this.#document), undefined, this.#document.firstLine);
    this.#document = undefined;
    this.#firstKey = undefined;
  }

  #documentLine(line: string): void {
    const key = /^(?:apiVersion|kind):/.exec(line)?.[0];
    // Output that was appended with `>>` has no `---` in front.
    if (key && key === this.#firstKey) this.end();
    this.#firstKey ??= key;
    this.#document ??= { firstLine: this.#lineNumber, lines: [] };
    this.#document.lines.push(line);
    this.#inItems = this.#isLarge && /^items:\s*$/.test(line);
    this.#itemIndent = undefined;
  }

  /** Handles a line after `items:`. Returns false if the items have ended. */
  #itemLine(line: string): boolean {
    const indent = indentOf(line);
    if (isBlankOrComment(line, indent) || indent > (this.#itemIndent ??= indent)) {
      this.#item?.lines.push(line);
      return true;
    }
    this.#endItem();
    this.#inItems = isDash(line, indent);
    if (this.#inItems) this.#item = { firstLine: this.#lineNumber, lines: [line.replace('-', ' ')] };
    return this.#inItems;
  }

  #endItem(): void {
    if (this.#item) this.#cluster.add(this.#parse(this.#item), undefined, this.#item.firstLine);
    this.#item = undefined;
  }

  #parse({ lines, firstLine }: Part): unknown {
    const quick = this.#isLarge ? readKubectlYaml(lines, this.#cluster.kinds) : undefined;
    // Copy the strings, because slices would keep the whole file in memory.
    if (quick) return JSON.parse(JSON.stringify(quick));
    const text = `${lines.join('\n')}\n`;
    try {
      return readYaml(text).value;
    } catch (error) {
      // Only use the line number, because the rest of the parser's message can quote the file.
      const inner = Number(/^yaml: line (\d+)/.exec((error as Error).message)?.[1] ?? 1);
      const cause =
        findInvalidCharacter(text, firstLine, inner)?.message ?? 'Was the file edited or cut off?';
      throw new InputError(`The YAML isn't valid near line ${firstLine - 1 + inner}. ${cause}`);
    }
  }
}
