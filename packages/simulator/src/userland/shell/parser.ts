/** Reads a shell script: lists, pipelines, loops and the rest. Source: POSIX.1-2024, XCU 2.10. */
import {
  type Assignment,
  type Dialect,
  type ListItem,
  type Redirect,
  type ShellCommand,
  ShellSyntaxError,
  type Word,
} from './syntax.ts';
import { WordReader } from './words.ts';

/** Matches a reserved word. These are only special at the start of a command. */
const RESERVED =
  /(?:if|then|elif|else|fi|while|until|for|do|done|case|esac|in|\{|\}|!|function)(?=[\s;&|()<>]|$)/y;
const REDIRECT = /(\d*)(<<<|<<-?|>>|>&|<&|>\||<>|[<>])/y;
const BLANK = /(?:[ \t]|\\\n)+/y;
const COMMENT = /#[^\n]*/y;
const FUNCTION_NAME = /[A-Za-z_]\w*(?=[ \t]*\([ \t]*\))/y;
const ASSIGNMENT = /[A-Za-z_]\w*(?==)/y;
const BASH_ASSIGNMENT = /[A-Za-z_]\w*(?=(?:\[[^\n=]*\])?\+?=)/y;
/** The arguments of these commands are read like assignments. */
const DECLARATIONS = ['declare', 'export', 'local', 'readonly', 'typeset'];

/** The redirection `2>&1`. `a |& b` is short for `a 2>&1 | b`. */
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

/** Parses a whole script. Throws a ShellSyntaxError if it's invalid. */
export function parseScript(text: string, dialect: Dialect): ShellCommand {
  const reader = new WordReader(text, dialect, substitution);
  const parser = new Parser(reader);
  const script = parser.list();
  if (reader.at < text.length) parser.unexpected();
  return script;
}

/** One complete command typed at a prompt. A loop or a here-document can make it span several lines. */
export interface CommandLine {
  /** The parsed command, or undefined if the line has a syntax error. */
  readonly command: ShellCommand | undefined;
  /** The line without a comment at its end. */
  readonly text: string;
  /** The remaining input after this command line. */
  readonly rest: string;
}

/** Reads the first command line of a text that ends with a line break. Returns undefined if it needs more lines. */
export function readCommandLine(text: string, dialect: Dialect): CommandLine | undefined {
  const reader = new WordReader(text, dialect, substitution);
  try {
    const { command, end } = new Parser(reader).line();
    return { command, text: text.slice(0, end), rest: text.slice(reader.at) };
  } catch (error) {
    if (!(error instanceof ShellSyntaxError)) throw error;
    if (error.isUnfinished) return undefined;
    const end = text.indexOf('\n', reader.at) + 1 || text.length;
    return { command: undefined, text: text.slice(0, end), rest: text.slice(end) };
  }
}

const substitution = (reader: WordReader): ShellCommand => new Parser(reader).list();

class Parser {
  readonly #reader: WordReader;
  readonly #documents: HereDocument[] = [];
  /** Where the last comment starts and ends. */
  #comment = { start: 0, end: 0 };

  constructor(reader: WordReader) {
    this.#reader = reader;
  }

  unexpected(): never {
    const { text, at } = this.#reader;
    if (/^[<>]\(/.test(text.slice(at - 1)) && this.#reader.dialect !== 'dash')
      throw new ShellSyntaxError(`"(": this page doesn't simulate <(…) and >(…). Use a pipe or a file`);
    const near = /^(?:;;|&&|\|\||[;&|()<>]|[^\s;&|()<>]+)/.exec(text.slice(at))?.[0];
    throw new ShellSyntaxError(near ? `"${near}"` : at < text.length ? 'newline' : 'end of file');
  }

  /** Reads the commands of one line, and their here-documents. `end` is where their text ends. */
  line(): { command: ShellCommand; end: number } {
    const reader = this.#reader;
    const command = this.list(true);
    if (reader.next !== '\n') this.unexpected();
    const end = this.#comment.end === reader.at ? this.#comment.start : reader.at;
    reader.at++;
    if (this.#documents.length === 0) return { command, end };
    if (!this.#readDocuments()) throw new ShellSyntaxError('end of file');
    return { command, end: reader.at };
  }

  /** Parses a list of commands, and stops before the token that ends it, such as `fi` or `)`. */
  list(isOneLine = false): ShellCommand {
    const items: ListItem[] = [];
    for (;;) {
      if (isOneLine) this.#skipBlanks();
      else this.#skipNewlines();
      if (this.#isAtListEnd()) break;
      const command = this.#andOr();
      this.#skipBlanks();
      const separator = this.#reader.startsWith(';;') ? '' : this.#reader.next;
      const isSeparated = separator === ';' || separator === '&';
      if (isSeparated) this.#reader.at++;
      items.push({ command, background: separator === '&', endsLine: this.#reader.next === '\n' });
      if (!isSeparated && separator !== '\n') break;
    }
    const [only] = items;
    return items.length === 1 && only && !only.background ? only.command : { kind: 'list', items };
  }

  #isAtListEnd(): boolean {
    const { next } = this.#reader;
    if (next === '' || next === '\n' || next === ')' || this.#reader.startsWith(';;')) return true;
    return ['then', 'elif', 'else', 'fi', 'do', 'done', 'esac', '}'].includes(this.#peekReserved());
  }

  #andOr(): ShellCommand {
    let left = this.#pipeline();
    for (;;) {
      this.#skipBlanks();
      const operator = this.#reader.match(/&&|\|\|/y);
      if (!operator) return left;
      this.#skipNewlines();
      left = { kind: operator === '&&' ? 'and' : 'or', left, right: this.#pipeline() };
    }
  }

  #pipeline(): ShellCommand {
    const negated = this.#peekReserved() === '!';
    if (negated) this.#expect('!');
    const stages = [this.#command()];
    for (;;) {
      this.#skipBlanks();
      if (this.#reader.next !== '|' || this.#reader.startsWith('||')) break;
      this.#reader.at++;
      if (this.#reader.match(/&/y))
        stages.push({ kind: 'redirected', body: stages.pop() as ShellCommand, redirects: [errorsToOutput] });
      this.#skipNewlines();
      stages.push(this.#command());
    }
    const [only] = stages;
    return stages.length === 1 && only && !negated ? only : { kind: 'pipeline', stages, negated };
  }

  #command(): ShellCommand {
    this.#skipBlanks();
    const compound = this.#compound();
    if (!compound) return this.#simple();
    const redirects: Redirect[] = [];
    for (let redirect = this.#redirect(); redirect; redirect = this.#redirect()) redirects.push(redirect);
    return redirects.length > 0 ? { kind: 'redirected', body: compound, redirects } : compound;
  }

  #compound(): ShellCommand | undefined {
    const reader = this.#reader;
    if (reader.dialect === 'bash' && reader.startsWith('(('))
      return { kind: 'arithmetic', expression: reader.document(reader.arithmetic()) };
    if (reader.dialect !== 'dash' && reader.match(/\[\[(?=\s)/y)) {
      const body = this.#tests();
      if (!reader.match(/\]\]/y)) this.unexpected();
      return { kind: 'conditional', body };
    }
    if (reader.next === '(') {
      reader.at++;
      const body = this.list();
      reader.expect(')');
      return { kind: 'subshell', body };
    }
    const name = reader.match(FUNCTION_NAME);
    if (name) return this.#function(name);
    switch (this.#peekReserved()) {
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
      case 'function':
        this.#expect('function');
        return this.#function(reader.match(/[A-Za-z_]\w*/y));
      case '':
        return undefined;
      default:
        return this.unexpected();
    }
  }

  /** Parses the tests inside `[[ … ]]`, where `&&` binds more tightly than `||`. */
  #tests(kind: 'and' | 'or' = 'or'): ShellCommand {
    const operand = (): ShellCommand => (kind === 'or' ? this.#tests('and') : this.#test());
    let left = operand();
    for (this.#skipNewlines(); this.#reader.match(kind === 'or' ? /\|\|/y : /&&/y); this.#skipNewlines())
      left = { kind, left, right: operand() };
    return left;
  }

  #test(): ShellCommand {
    const reader = this.#reader;
    this.#skipNewlines();
    if (reader.match(/!(?=[\s(])/y)) return { kind: 'pipeline', stages: [this.#test()], negated: true };
    if (reader.match(/\(/y)) {
      const inner = this.#tests();
      reader.expect(')');
      return inner;
    }
    const unary = reader.match(/-[a-zA-Z](?=\s+(?![=!]?=\s|\]\]))/y);
    const left = this.#word();
    this.#skipBlanks();
    const operator = unary ? '' : reader.match(/(?:[=!]?=|=~|-(?:eq|ne|lt|le|gt|ge))(?=\s)|[<>]/y);
    if (!operator) return { kind: 'test', operator: unary || '-n', left };
    return { kind: 'test', operator, left, right: operator === '=~' ? this.#regex() : this.#word() };
  }

  /**
   * Parses the pattern after `=~`. It may contain unquoted `|` and parentheses, and spaces inside
   * parentheses.
   */
  #regex(): Word {
    const reader = this.#reader;
    this.#skipBlanks();
    const parts = [...reader.word()];
    for (let depth = 0; /[(|]/.test(reader.next) || (depth > 0 && reader.next !== '');) {
      depth += Number(reader.next === '(') - Number(reader.next === ')');
      parts.push({ kind: 'text', text: reader.match(/./sy), quoted: false }, ...reader.word());
    }
    return parts;
  }

  #function(name: string): ShellCommand {
    this.#skipBlanks();
    this.#reader.match(/\([ \t]*\)/y);
    this.#skipNewlines();
    return { kind: 'function', name, body: this.#command() };
  }

  #if(): ShellCommand {
    const branch = (word: string) => ({ condition: this.#between(word, 'then'), body: this.list() });
    const branches = [branch('if')];
    while (this.#peekReserved() === 'elif') branches.push(branch('elif'));
    if (this.#peekReserved() === 'else')
      return { kind: 'if', branches, otherwise: this.#between('else', 'fi') };
    this.#expect('fi');
    return { kind: 'if', branches };
  }

  #loop(): ShellCommand {
    const until = this.#peekReserved() === 'until';
    this.#expect(until ? 'until' : 'while');
    const condition = this.list();
    return { kind: 'loop', until, condition, body: this.#between('do', 'done') };
  }

  #for(): ShellCommand {
    this.#expect('for');
    this.#skipBlanks();
    if (this.#reader.dialect === 'bash' && this.#reader.startsWith('((')) return this.#countingFor();
    const name = this.#reader.match(/[A-Za-z_]\w*/y);
    if (!name) this.unexpected();
    this.#skipNewlines();
    let words: Word[] | undefined;
    if (this.#peekReserved() === 'in') {
      this.#expect('in');
      words = this.#words();
    }
    this.#skipBlanks();
    if (this.#reader.next === ';') this.#reader.at++;
    this.#skipNewlines();
    return { kind: 'for', name, ...(words && { words }), body: this.#between('do', 'done') };
  }

  /** Parses a C-style loop, such as `for ((i = 0; i < 3; i++))`. */
  #countingFor(): ShellCommand {
    const reader = this.#reader;
    const [start, condition, step] = reader
      .arithmetic()
      .split(';')
      .map((text): ShellCommand => ({ kind: 'arithmetic', expression: reader.document(text.trim() || '1') }));
    if (!start || !condition || !step) this.unexpected();
    reader.match(/[ \t]*;/y);
    const loop: ShellCommand = {
      kind: 'loop',
      until: false,
      condition,
      step,
      body: this.#between('do', 'done'),
    };
    // `((i = 0))` has exit status 1. Negating it with `!` exempts it from `set -e`.
    const first: ShellCommand = { kind: 'pipeline', stages: [start], negated: true };
    return { kind: 'list', items: [first, loop].map((command) => ({ command, background: false })) };
  }

  #case(): ShellCommand {
    this.#expect('case');
    this.#skipBlanks();
    const word = this.#reader.word();
    this.#skipNewlines();
    this.#expect('in');
    const clauses: { patterns: Word[]; body: ShellCommand }[] = [];
    for (this.#skipNewlines(); this.#peekReserved() !== 'esac'; this.#skipNewlines()) {
      if (this.#reader.next === '(') this.#reader.at++;
      const patterns: Word[] = [];
      do {
        patterns.push(this.#word());
        this.#skipBlanks();
      } while (this.#reader.match(/\|/y));
      this.#reader.expect(')');
      clauses.push({ patterns, body: this.list() });
      this.#skipNewlines();
      this.#reader.match(/;;/y);
    }
    this.#expect('esac');
    return { kind: 'case', word, clauses };
  }

  #between(begin: string, end: string): ShellCommand {
    this.#expect(begin);
    const body = this.list();
    this.#expect(end);
    return body;
  }

  #simple(): ShellCommand {
    const assignments: Assignment[] = [];
    const words: Word[] = [];
    const redirects: Redirect[] = [];
    const arrays: Assignment[] = [];
    for (;;) {
      this.#skipBlanks();
      const redirect = this.#redirect();
      if (redirect) {
        redirects.push(redirect);
        continue;
      }
      const [name] = words[0] ?? [];
      const declares = name?.kind === 'text' && DECLARATIONS.includes(name.text);
      const assignment = (!name || declares) && this.#assignment();
      if (!assignment) {
        const word = this.#reader.word();
        if (word.length === 0) break;
        words.push(word);
      } else if (!declares) assignments.push(assignment);
      else if (assignment.items || assignment.index || assignment.appends) {
        words.push([{ kind: 'text', text: assignment.name, quoted: true }]);
        arrays.push(assignment);
      } else
        words.push([{ kind: 'assignment', name: assignment.name, value: assignment.value, quoted: true }]);
    }
    if (assignments.length + words.length + redirects.length === 0) this.unexpected();
    return { kind: 'simple', assignments, words, redirects, arrays };
  }

  #assignment(): Assignment | undefined {
    const reader = this.#reader;
    const name = reader.match(reader.dialect === 'bash' ? BASH_ASSIGNMENT : ASSIGNMENT);
    if (!name) return undefined;
    const index = reader.index();
    const appends = reader.match(/\+?=/y) === '+=';
    if (reader.dialect !== 'bash' || !reader.match(/\(/y))
      return { name, ...(index && { index }), appends, value: reader.word() };
    const items: Word[] = [];
    for (this.#skipNewlines(); !reader.match(/\)/y); this.#skipNewlines()) items.push(this.#word());
    return { name, appends, value: [], items };
  }

  /** Parses a required word, and throws if there's none. */
  #word(): Word {
    this.#skipBlanks();
    const word = this.#reader.word();
    return word.length > 0 ? word : this.unexpected();
  }

  #words(): Word[] {
    const words: Word[] = [];
    for (;;) {
      this.#skipBlanks();
      const word = this.#reader.word();
      if (word.length === 0) return words;
      words.push(word);
    }
  }

  #redirect(): Redirect | undefined {
    this.#skipBlanks();
    const both = this.#reader.match(/&>>?/y);
    const token = both ? both.slice(1) : this.#reader.match(REDIRECT);
    if (!token) return undefined;
    const operator = token.replace(/^\d+/, '');
    const number = token.slice(0, -operator.length) || (operator.startsWith('<') ? 0 : 1);
    const descriptor = both ? -1 : Number(number);
    const target = this.#word();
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

  /**
   * Reads the bodies of the here-documents that the previous line opened. Returns false if the last one is
   * unterminated.
   */
  #readDocuments(): boolean {
    let isClosed = true;
    for (const { end, tabs, literal, fill } of this.#documents.splice(0)) {
      const lines: string[] = [];
      for (isClosed = false; !isClosed && this.#reader.at < this.#reader.text.length;) {
        const read = this.#reader.match(/[^\n]*/y);
        const line = tabs ? read.replace(/^\t+/, '') : read;
        this.#reader.at++;
        isClosed = line === end;
        if (!isClosed) lines.push(`${line}\n`);
      }
      const text = lines.join('');
      fill(literal ? [{ kind: 'text', text, quoted: true }] : this.#document(text));
    }
    return isClosed;
  }

  /**
   * Parses a here-document's body. An unclosed `$(` in it is a syntax error, because more input can't
   * complete it.
   */
  #document(text: string): Word {
    try {
      return this.#reader.document(text);
    } catch (error) {
      if (!(error instanceof ShellSyntaxError && error.isUnfinished)) throw error;
      this.#reader.at--;
      throw new ShellSyntaxError(
        "end of a here-document inside `…` or $(…). To keep them as text, write <<'EOF'",
      );
    }
  }

  #skipBlanks(): void {
    this.#reader.match(BLANK);
    const before = this.#reader.text[this.#reader.at - 1] ?? '\n';
    const start = this.#reader.at;
    if (/[\s;&|()]/.test(before) && this.#reader.match(COMMENT))
      this.#comment = { start, end: this.#reader.at };
  }

  #skipNewlines(): void {
    for (this.#skipBlanks(); this.#reader.next === '\n'; this.#skipBlanks()) {
      this.#reader.at++;
      this.#readDocuments();
    }
  }

  /** Returns the reserved word at the current position without consuming it, or an empty string. */
  #peekReserved(): string {
    const { at } = this.#reader;
    const word = this.#reader.match(RESERVED);
    this.#reader.at = at;
    return word;
  }

  #expect(word: string): void {
    this.#skipNewlines();
    if (this.#peekReserved() !== word) this.unexpected();
    this.#reader.at += word.length;
  }
}
