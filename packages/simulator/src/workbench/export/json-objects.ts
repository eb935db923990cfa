/**
 * A streaming JSON reader that parses a List item by item, because a large export doesn't fit in one string.
 */

import { parseJson } from '../../api/go-json/json-text.ts';
import { ParseError } from '../../api/go-json/json-values.ts';
import { describeJsonComment } from './paste-mistakes.ts';
import { InputError } from './shape.ts';
import type { ObjectSink } from './yaml-objects.ts';

const [QUOTE, BACKSLASH, OPEN_LIST, CLOSE_LIST, OPEN_MAP, CLOSE_MAP] = [34, 92, 91, 93, 123, 125];
/** The nesting depth of a List's items: inside the List object and its `items` array. */
const ITEM_DEPTH = 2;
/** The most whitespace that we expect between a top-level value's first bracket and its first key. */
const GAP_MAX = 200;

export class JsonObjectReader {
  readonly #cluster: ObjectSink;
  #depth = 0;
  #inString = false;
  #escaped = false;
  #inItems = false;
  /** The outermost value so far, with `null` and its line breaks in place of each item. */
  #outer = '';
  /** The line that `#outer` starts on. */
  #line: number;
  #item = '';
  /** The tail of the previous chunk, if it could be the start of a top-level value. */
  #between = '';
  /** The items' kind, derived from the List's. The API server leaves `kind` out of the items of a PodList. */
  #itemKind: string | undefined;

  constructor(cluster: ObjectSink, firstLine: number) {
    this.#cluster = cluster;
    this.#line = firstLine;
  }

  write(chunk: string): void {
    const text = this.#between + chunk;
    this.#between = '';
    let from = 0;
    for (
      let at = this.#nextJsonBracket(text, 0);
      at < text.length;
      at = this.#nextJsonBracket(text, at + 1)
    ) {
      const opens = text[at] === '{' || text[at] === '[';
      const depth = opens ? this.#depth++ : --this.#depth;
      if (depth > ITEM_DEPTH || (depth === ITEM_DEPTH && !this.#inItems)) continue;
      const to = opens ? at : at + 1;
      if (opens) this.#handleOpen(depth, text.slice(from, to));
      else this.#handleClose(depth, text.slice(from, to));
      from = to;
    }
    if (this.#inItems && this.#depth > ITEM_DEPTH) this.#item += text.slice(from);
    else if (this.#depth > 0) this.#outer += text.slice(from);
    else this.#line += lineBreaksIn(text.slice(from)) - lineBreaksIn(this.#between);
  }

  end(): void {
    if (this.#depth === 0 && !this.#between.includes('{')) return;
    // A missing quote or bracket also leaves the value open.
    const mistake =
      this.#depth > 0 &&
      (this.#findSyntaxError(this.#outer) ?? this.#findSyntaxError(this.#item, this.#outer));
    throw mistake || new InputError('The JSON ends too early. Was the file cut off?');
  }

  #handleOpen(depth: number, before: string): void {
    if (depth === 0) this.#line += lineBreaksIn(this.#outer + before);
    this.#outer = depth === 0 ? '' : this.#outer + before;
    if (depth !== 1) return;
    this.#inItems = /"items"\s*:\s*$/.test(this.#outer.slice(-40));
    if (this.#inItems) this.#itemKind = /"kind"\s*:\s*"(\w+)List"/.exec(this.#outer)?.[1];
  }

  #handleClose(depth: number, rest: string): void {
    if (depth === ITEM_DEPTH) {
      const item = this.#item + rest;
      this.#cluster.add(this.#parse(item, this.#outer), this.#itemKind);
      this.#item = '';
      this.#outer += `null${'\n'.repeat(lineBreaksIn(item))}`;
      return;
    }
    this.#outer += rest;
    this.#inItems = false;
    if (depth <= 0) this.#cluster.add(this.#parse(this.#outer));
  }

  /**
   * Parses JSON or throws an InputError. `before` is the preceding part of the outermost value, for line
   * numbers.
   */
  #parse(text: string, before = ''): unknown {
    try {
      return JSON.parse(text);
    } catch {
      throw (
        this.#findSyntaxError(text, before) ?? new InputError("The JSON isn't valid. Was the file cut off?")
      );
    }
  }

  /**
   * Returns an error with the line of a syntax error, or undefined if the text is valid or merely cut off.
   * Doesn't use the parser's message, which would quote the file.
   */
  #findSyntaxError(text: string, before = ''): InputError | undefined {
    try {
      parseJson(text);
    } catch (error) {
      if (!(error instanceof ParseError)) throw error;
      const line = this.#line + lineBreaksIn(before + text.slice(0, error.at));
      if (/^(?:\/[/*]|#)/.test(text.slice(error.at))) return new InputError(describeJsonComment(line));
      if (error.at < text.trimEnd().length)
        return new InputError(`The JSON isn't valid near line ${line}. Was the file edited?`);
    }
    return undefined;
  }

  /**
   * Returns the position of the next bracket that belongs to the JSON, or the text's length. Skips anything
   * between top-level values, such as the prompt `[user@host ~]$`.
   */
  #nextJsonBracket(text: string, from: number): number {
    if (this.#depth > 0) return this.#nextBracket(text, from);
    const rest = text.slice(from);
    const start = rest.search(/(?:\[\s*)?\{\s*["/]/);
    if (start < 0) this.#between = /[[{][\s{]*$/.exec(rest.slice(-GAP_MAX))?.[0] ?? '';
    return start < 0 ? text.length : from + start;
  }

  /** The position of the next bracket outside of strings, or the text's length. */
  #nextBracket(text: string, from: number): number {
    let inString = this.#inString;
    let at = this.#escaped ? from + 1 : from;
    for (; at < text.length; at++) {
      const code = text.charCodeAt(at);
      if (code < QUOTE) continue;
      if (code === QUOTE) inString = !inString;
      else if (inString) at += code === BACKSLASH ? 1 : 0;
      else if (code === OPEN_MAP || code === CLOSE_MAP || code === OPEN_LIST || code === CLOSE_LIST) break;
    }
    this.#inString = inString;
    this.#escaped = at > text.length;
    return at;
  }
}

function lineBreaksIn(text: string): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count++;
  return count;
}
