/** A position in a YAML text, which can only move forward. */
import { ParseError } from '../go-json/json-values.ts';

/** A replacement in the text, which makes a YAML 1.2 parser read it as go-yaml (YAML 1.1) does. */
export type Edit = readonly [at: number, length: number, text: string];

const documentMark = /(?:---|\.\.\.)(?![^ \t\n])/y;

export class Position {
  readonly text: string;
  at = 0;
  /** The current line, counting from zero. */
  line = 0;
  lineStart = 0;
  /** How many brackets are open here. */
  brackets = 0;
  /** Whether a key or a list item may start here: at the start of a line, or after an indicator such as `-`. */
  startsEntry = true;
  /** The edits that the text needs, in order. */
  edits: Edit[] = [];

  constructor(text: string) {
    this.text = text;
  }

  /** Returns a copy for looking ahead. Edits made through the copy are discarded. */
  copy(): Position {
    return Object.assign(new Position(this.text), this, { edits: [] });
  }

  get column(): number {
    return this.at - this.lineStart;
  }

  /** The current character, or undefined at the end of the text. */
  get character(): string | undefined {
    return this.text[this.at];
  }

  get isAtDocumentMark(): boolean {
    return this.column === 0 && this.peek(documentMark) !== '';
  }

  /** Whether the character `offset` places ahead is white space, or is outside the text. */
  isBlank(offset = 0): boolean {
    return ' \t\n'.includes(this.text[this.at + offset] ?? ' ');
  }

  /** Returns what a sticky pattern matches here. */
  peek(pattern: RegExp): string {
    pattern.lastIndex = this.at;
    return pattern.exec(this.text)?.[0] ?? '';
  }

  /** Moves past what a sticky pattern matches here, and returns it. It must not match a line break. */
  consume(pattern: RegExp): string {
    const match = this.peek(pattern);
    this.at += match.length;
    return match;
  }

  /** Moves past a line break, and returns whether there was one. */
  consumeLineBreak(): boolean {
    if (this.character !== '\n') return false;
    this.lineStart = ++this.at;
    this.line++;
    return true;
  }

  insert(text: string): void {
    this.edits.push([this.at, 0, text]);
  }

  /** Indents a line in brackets or quotes beyond column `indent`, as YAML 1.2 (but not 1.1) requires. */
  indentPast(indent: number): void {
    const spaces = this.peek(/ */y).length;
    if (spaces <= indent && this.text[this.at + spaces] !== '\n')
      this.insert(' '.repeat(indent + 1 - spaces));
  }

  /** Throws a ParseError for the current line. Like go-yaml, omits the line number on the first line. */
  fail(problem: string): never {
    throw new ParseError(`yaml: ${this.line > 0 ? `line ${this.line + 1}: ` : ''}${problem}`);
  }
}
