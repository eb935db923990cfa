/** Splits JSON into the items of its Lists. A large cluster's export is longer than a JavaScript string can be. */

import { InputError } from './shape.ts';
import type { ObjectSink } from './yaml-objects.ts';

const [QUOTE, BACKSLASH, OPEN_LIST, CLOSE_LIST, OPEN_MAP, CLOSE_MAP] = [34, 92, 91, 93, 123, 125];
/** A List's items are inside an object and an array. */
const ITEM_DEPTH = 2;
/** The most space between a value's first bracket and its first key. */
const GAP_MAX = 200;

export class JsonObjects {
  readonly #cluster: ObjectSink;
  #depth = 0;
  #inString = false;
  #escaped = false;
  #inItems = false;
  /** The outermost value so far, with `null` in place of each item. */
  #outer = '';
  #item = '';
  /** The end of the last piece, if a value may start there. */
  #between = '';
  /** The API server leaves `kind` out of the items of a PodList. */
  #itemKind: string | undefined;

  constructor(cluster: ObjectSink) {
    this.#cluster = cluster;
  }

  write(chunk: string): void {
    const text = this.#between + chunk;
    this.#between = '';
    let from = 0;
    for (let at = this.#next(text, 0); at < text.length; at = this.#next(text, at + 1)) {
      const opens = text[at] === '{' || text[at] === '[';
      const depth = opens ? this.#depth++ : --this.#depth;
      if (depth > ITEM_DEPTH || (depth === ITEM_DEPTH && !this.#inItems)) continue;
      const to = opens ? at : at + 1;
      if (opens) this.#opened(depth, text.slice(from, to));
      else this.#closed(depth, text.slice(from, to));
      from = to;
    }
    if (this.#inItems && this.#depth > ITEM_DEPTH) this.#item += text.slice(from);
    else if (this.#depth > 0) this.#outer += text.slice(from);
  }

  end(): void {
    if (this.#depth !== 0 || this.#between.includes('{'))
      throw new InputError('The JSON ends too early. Was the file cut off?');
  }

  #opened(depth: number, before: string): void {
    this.#outer = depth === 0 ? '' : this.#outer + before;
    if (depth !== 1) return;
    this.#inItems = /"items"\s*:\s*$/.test(this.#outer.slice(-40));
    if (this.#inItems) this.#itemKind = /"kind"\s*:\s*"(\w+)List"/.exec(this.#outer)?.[1];
  }

  #closed(depth: number, rest: string): void {
    if (depth === ITEM_DEPTH) {
      this.#cluster.add(parse(this.#item + rest), this.#itemKind);
      this.#item = '';
      this.#outer += 'null';
      return;
    }
    this.#outer += rest;
    this.#inItems = false;
    if (depth <= 0) this.#cluster.add(parse(this.#outer));
  }

  /** Between two values, there may be a prompt such as `[user@host ~]$`, whose brackets and quotes don't count. */
  #next(text: string, from: number): number {
    if (this.#depth > 0) return this.#nextBracket(text, from);
    const rest = text.slice(from);
    const start = rest.search(/(?:\[\s*)?\{\s*"/);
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

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    // The parser's own message quotes the file.
    throw new InputError("The JSON isn't valid. Was the file edited or cut off?");
  }
}
