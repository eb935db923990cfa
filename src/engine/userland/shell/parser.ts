/** Reads a shell script: lists, pipelines, loops and the rest. Source: POSIX.1-2024, XCU 2.10. */
import { type Assignment, type Command, type Redirect, ShellSyntaxError, type Word } from './syntax.ts';
import { WordReader } from './words.ts';

/** A word that has a meaning at the beginning of a command. */
const RESERVED =
  /(?:if|then|elif|else|fi|while|until|for|do|done|case|esac|in|\{|\}|!|function)(?=[\s;&|()<>]|$)/y;
const REDIRECT = /(\d*)(<<<|<<-?|>>|>&|<&|>\||<>|[<>])/y;
const BLANK = /(?:[ \t]|\\\n)+/y;
const COMMENT = /#[^\n]*/y;
const FUNCTION_NAME = /[A-Za-z_]\w*(?=[ \t]*\([ \t]*\))/y;

/** `2>&1`, which `|&` is short for. */
const errorsToOutput: Redirect = {
  descriptor: 2,
  operator: '>&',
  target: [{ kind: 'text', text: '1', quoted: false }],
};

interface HereDocument {
  readonly end: string;
  readonly tabs: boolean;
  readonly literal: boolean;
  fill(text: Word): void;
}

/** Throws a ShellSyntaxError. */
export function parseScript(text: string): Command {
  const reader = new WordReader(text, substitution);
  const parser = new Parser(reader);
  const script = parser.list();
  if (reader.at < text.length) parser.unexpected();
  return script;
}

const substitution = (reader: WordReader): Command => new Parser(reader).list();

class Parser {
  readonly #reader: WordReader;
  readonly #documents: HereDocument[] = [];

  constructor(reader: WordReader) {
    this.#reader = reader;
  }

  unexpected(): never {
    const { text, at } = this.#reader;
    const near = /^(?:;;|&&|\|\||[;&|()<>]|[^\s;&|()<>]+)/.exec(text.slice(at))?.[0];
    throw new ShellSyntaxError(near === undefined ? 'end of file' : `"${near}"`);
  }

  /** Commands up to a word or character that ends the list, which stays unread. */
  list(): Command {
    const items: { command: Command; background: boolean }[] = [];
    for (;;) {
      this.#newlines();
      if (this.#ends()) break;
      const command = this.#andOr();
      this.#blank();
      const separator = this.#reader.startsWith(';;') ? '' : this.#reader.next;
      items.push({ command, background: separator === '&' });
      if (separator === ';' || separator === '&') this.#reader.at++;
      else if (separator !== '\n') break;
    }
    const [only] = items;
    return items.length === 1 && only && !only.background ? only.command : { kind: 'list', items };
  }

  #ends(): boolean {
    const { next } = this.#reader;
    if (next === '' || next === ')' || this.#reader.startsWith(';;')) return true;
    return ['then', 'elif', 'else', 'fi', 'do', 'done', 'esac', '}'].includes(this.#reserved());
  }

  #andOr(): Command {
    let left = this.#pipeline();
    for (;;) {
      this.#blank();
      const operator = this.#reader.match(/&&|\|\|/y);
      if (!operator) return left;
      this.#newlines();
      left = { kind: operator === '&&' ? 'and' : 'or', left, right: this.#pipeline() };
    }
  }

  #pipeline(): Command {
    const negated = this.#reserved() === '!';
    if (negated) this.#take('!');
    const stages = [this.#command()];
    for (;;) {
      this.#blank();
      if (this.#reader.next !== '|' || this.#reader.startsWith('||')) break;
      this.#reader.at++;
      if (this.#reader.match(/&/y))
        stages.push({ kind: 'redirected', body: stages.pop() as Command, redirects: [errorsToOutput] });
      this.#newlines();
      stages.push(this.#command());
    }
    const [only] = stages;
    return stages.length === 1 && only && !negated ? only : { kind: 'pipeline', stages, negated };
  }

  #command(): Command {
    this.#blank();
    const compound = this.#compound();
    if (!compound) return this.#simple();
    const redirects: Redirect[] = [];
    for (let redirect = this.#redirect(); redirect; redirect = this.#redirect()) redirects.push(redirect);
    return redirects.length > 0 ? { kind: 'redirected', body: compound, redirects } : compound;
  }

  #compound(): Command | undefined {
    const reader = this.#reader;
    if (reader.next === '(') {
      reader.at++;
      const body = this.list();
      reader.expect(')');
      return { kind: 'subshell', body };
    }
    const name = reader.match(FUNCTION_NAME);
    if (name) return this.#function(name);
    switch (this.#reserved()) {
      case '{':
        return this.#between('{', '}');
      case 'if':
        return this.#if();
      case 'while':
      case 'until':
        return this.#loop();
      case 'for':
        return this.#for();
      case 'case':
        return this.#case();
      case 'function': {
        this.#take('function');
        return this.#function(reader.match(/[A-Za-z_]\w*/y));
      }
      case '':
        return undefined;
      default:
        return this.unexpected();
    }
  }

  #function(name: string): Command {
    this.#blank();
    this.#reader.match(/\([ \t]*\)/y);
    this.#newlines();
    return { kind: 'function', name, body: this.#command() };
  }

  #if(): Command {
    const branches: { condition: Command; body: Command }[] = [];
    this.#take('if');
    for (;;) {
      const condition = this.list();
      this.#take('then');
      branches.push({ condition, body: this.list() });
      if (this.#reserved() !== 'elif') break;
      this.#take('elif');
    }
    if (this.#reserved() !== 'else') {
      this.#take('fi');
      return { kind: 'if', branches };
    }
    return { kind: 'if', branches, otherwise: this.#between('else', 'fi') };
  }

  #loop(): Command {
    const until = this.#reserved() === 'until';
    this.#take(until ? 'until' : 'while');
    const condition = this.list();
    return { kind: 'loop', until, condition, body: this.#between('do', 'done') };
  }

  #for(): Command {
    this.#take('for');
    this.#blank();
    const name = this.#reader.match(/[A-Za-z_]\w*/y);
    if (!name) this.unexpected();
    this.#newlines();
    let words: Word[] | undefined;
    if (this.#reserved() === 'in') {
      this.#take('in');
      words = this.#words();
    }
    this.#blank();
    if (this.#reader.next === ';') this.#reader.at++;
    this.#newlines();
    return { kind: 'for', name, ...(words && { words }), body: this.#between('do', 'done') };
  }

  #case(): Command {
    this.#take('case');
    this.#blank();
    const word = this.#reader.word();
    this.#newlines();
    this.#take('in');
    const clauses: { patterns: Word[]; body: Command }[] = [];
    for (this.#newlines(); this.#reserved() !== 'esac'; this.#newlines()) {
      if (this.#reader.next === '(') this.#reader.at++;
      const patterns: Word[] = [];
      do {
        this.#blank();
        const pattern = this.#reader.word();
        if (pattern.length === 0) this.unexpected();
        patterns.push(pattern);
        this.#blank();
      } while (this.#reader.match(/\|/y));
      this.#reader.expect(')');
      clauses.push({ patterns, body: this.list() });
      this.#newlines();
      this.#reader.match(/;;/y);
    }
    this.#take('esac');
    return { kind: 'case', word, clauses };
  }

  #between(begin: string, end: string): Command {
    this.#take(begin);
    const body = this.list();
    this.#take(end);
    return body;
  }

  #simple(): Command {
    const assignments: Assignment[] = [];
    const words: Word[] = [];
    const redirects: Redirect[] = [];
    for (;;) {
      this.#blank();
      const redirect = this.#redirect();
      if (redirect) {
        redirects.push(redirect);
        continue;
      }
      const name = words.length === 0 ? this.#reader.match(/[A-Za-z_]\w*=/y).slice(0, -1) : '';
      const word = this.#reader.word();
      if (name) assignments.push({ name, value: word });
      else if (word.length > 0) words.push(word);
      else break;
    }
    if (assignments.length + words.length + redirects.length === 0) this.unexpected();
    return { kind: 'simple', assignments, words, redirects };
  }

  #words(): Word[] {
    const words: Word[] = [];
    for (;;) {
      this.#blank();
      const word = this.#reader.word();
      if (word.length === 0) return words;
      words.push(word);
    }
  }

  #redirect(): Redirect | undefined {
    this.#blank();
    const both = this.#reader.match(/&>/y) && '&';
    const found = both ? ['', '', '>'] : readRedirect(this.#reader);
    if (!found) return undefined;
    const [, number = '', operator = ''] = found;
    const descriptor = both ? -1 : number ? Number(number) : operator.startsWith('<') ? 0 : 1;
    this.#blank();
    const target = this.#reader.word();
    if (target.length === 0) this.unexpected();
    if (!/^<<-?$/.test(operator))
      return { descriptor, operator: operator === '>|' ? '>' : (operator as Redirect['operator']), target };
    const redirect = { descriptor, operator: '<<' as const, target };
    this.#documents.push({
      end: target.map((part) => (part.kind === 'text' ? part.text : '')).join(''),
      tabs: operator === '<<-',
      literal: target.some((part) => part.kind === 'text' && part.quoted),
      fill: (text) => {
        redirect.target = text;
      },
    });
    return redirect;
  }

  /** The text of the here-documents of the line that ends here. */
  #readDocuments(): void {
    for (const { end, tabs, literal, fill } of this.#documents.splice(0)) {
      const lines: string[] = [];
      while (this.#reader.at < this.#reader.text.length) {
        const read = this.#reader.match(/[^\n]*/y);
        const line = tabs ? read.replace(/^\t+/, '') : read;
        this.#reader.at++;
        if (line === end) break;
        lines.push(`${line}\n`);
      }
      const text = lines.join('');
      fill(literal ? [{ kind: 'text', text, quoted: true }] : WordReader.document(text, substitution));
    }
  }

  #blank(): void {
    this.#reader.match(BLANK);
    const before = this.#reader.text[this.#reader.at - 1] ?? '\n';
    if (/[\s;&|()]/.test(before)) this.#reader.match(COMMENT);
  }

  #newlines(): void {
    for (this.#blank(); this.#reader.next === '\n'; this.#blank()) {
      this.#reader.at++;
      this.#readDocuments();
    }
  }

  /** The reserved word here, which stays unread, or an empty text. */
  #reserved(): string {
    const { at } = this.#reader;
    const word = this.#reader.match(RESERVED);
    this.#reader.at = at;
    return word;
  }

  #take(word: string): void {
    this.#newlines();
    if (this.#reserved() !== word) this.unexpected();
    this.#reader.at += word.length;
  }
}

/** Descriptor and operator of a redirection. */
function readRedirect(reader: WordReader): readonly string[] | undefined {
  const found = reader.match(REDIRECT);
  return found ? [found, found.replace(/[<>].*$/, ''), found.replace(/^\d+/, '')] : undefined;
}
