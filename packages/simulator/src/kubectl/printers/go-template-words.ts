/** Splits a Go template's `{{…}}` action into tokens. Source: text/template/parse/lex.go. */
import { formatCodePoint } from './jsonpath.ts';

/** Matches one token: a quoted string, number, variable, field, identifier or punctuation. */
const TOKEN = /(\s*)("(?:\\.|[^"\\\n])*"|'[^'\n]*'|`[^`]*`|-?\d+(?:\.\d+)?|\$\w*|\.\w*|\w+|:=|\S)/guy;

const unfinished: Readonly<Record<string, string>> = {
  '"': 'unterminated quoted string',
  '`': 'unterminated raw quoted string',
  "'": 'unterminated character constant',
  ':': 'expected :=',
};

/** The tokens of one action. As in Go, an invalid token is only reported once the parser reaches it. */
export class TemplateLexer {
  readonly #tokens: { readonly text: string; readonly isJoined: boolean }[] = [];
  #error: string | undefined;

  constructor(action: string, isClosed = true) {
    let depth = 0;
    for (const { 0: whole, 1: space, 2: text = '', index } of action.matchAll(TOKEN)) {
      const after = action[index + whole.length] ?? ' ';
      depth += Number(text === '(') - Number(text === ')');
      this.#error = depth < 0 ? 'unexpected right paren' : errorOf(text, after);
      // Go takes a dot at the very end of a template for the start of a number.
      if (!isClosed && text === '.' && index + whole.length === action.length && !/\w\.$/.test(action))
        this.#error = 'illegal number syntax: "."';
      if (this.#error) return;
      this.#tokens.push({ text, isJoined: !space });
    }
    if (!isClosed) this.#error = 'unclosed action';
    else if (depth > 0) this.#error = 'unclosed left paren';
  }

  /** Returns an upcoming token without consuming it, or undefined at the end or at an invalid token. */
  peek(ahead = 0): string | undefined {
    return this.#tokens[ahead]?.text;
  }

  /** Whether the next token follows without a space. */
  get isJoined(): boolean {
    return this.#tokens[0]?.isJoined ?? false;
  }

  /** Consumes and returns the next token, or undefined at the end. Throws an Error at an invalid token. */
  next(): string | undefined {
    if (this.#tokens.length === 0 && this.#error) throw new Error(this.#error);
    return this.#tokens.shift()?.text;
  }
}

function errorOf(word: string, after: string): string | undefined {
  if (/^[$.a-z_]/i.test(word) && !/[\s.,|:()]/.test(after)) return `bad character ${formatCodePoint(after)}`;
  return word.length === 1 ? unfinished[word] : undefined;
}
