/** Parses a Go template into a syntax tree. Source: text/template/parse. */
import { TemplateLexer } from './go-template-words.ts';

/** A node of the syntax tree. `at` is its offset in the template's text. */
export type Node = { readonly at: number } & (
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'jump'; readonly to: 'break' | 'continue' }
  | { readonly kind: 'print'; readonly pipeline: Pipeline }
  | { readonly kind: 'template'; readonly name: string; readonly pipeline: Pipeline | undefined }
  | {
      readonly kind: 'if' | 'range' | 'with';
      readonly pipeline: Pipeline;
      readonly body: readonly Node[];
      readonly otherwise: readonly Node[];
    }
);

/** The main template and those that it defines, by name. */
export type Templates = ReadonlyMap<string, readonly Node[]>;

/** The name that kubectl gives the main template. It appears in error messages. */
export const MAIN_TEMPLATE = 'output';

export interface Pipeline {
  /** The pipeline's source text, for error messages. A parenthesized pipeline has none. */
  readonly text?: string;
  /** The variables that the pipeline sets, such as `$i` and `$name` in `$i, $name := …`. */
  readonly variables: readonly string[];
  /** True for `$name = …`, which assigns to an existing variable instead of declaring one. */
  readonly assigns: boolean;
  readonly commands: readonly (readonly Operand[])[];
}

export type Operand =
  | { readonly kind: 'value'; readonly value: unknown }
  | { readonly kind: 'function'; readonly name: string }
  /** A field access, such as `.a.b`, `$x.a` or `(…).a`. */
  | { readonly kind: 'path'; readonly from: string | Pipeline; readonly fields: readonly string[] };

/** Matches the trim marker and keywords that can precede an action's pipeline. */
const keywords = /^(?:-\s)?\s*(?:(?:if|range|with|else|end|define|block|template|break|continue)(?:\s+|$))*/;

const actions = /(\{\{(?:(?:- )?\/\*[\s\S]*?\*\/(?: -)?|(?:"(?:\\.|[^"\\])*"|`[^`]*`|[^"`}]|\}(?!\}))*)\}\})/;

const unquoted = (token: string): string => (token.startsWith('`') ? token.slice(1, -1) : JSON.parse(token));

/** Builds the error for an unexpected token. Like Go, it shows at most ten characters of the token. */
const unexpectedToken = (token: string, context: string): Error => {
  const shown = `${JSON.stringify(token.slice(0, 10))}${token.length > 10 ? '...' : ''}`;
  return new Error(`unexpected ${token === '.' ? '<.>' : shown} in ${context}`);
};

const isBlank = (nodes: readonly Node[]): boolean =>
  nodes.every((node) => node.kind === 'text' && !node.text.trim());

export class TemplateParser {
  readonly #text: string;
  readonly #functions: readonly string[];
  /** The template split into plain text (at even indexes) and `{{…}}` actions (at odd indexes). */
  readonly #parts: readonly string[];
  readonly #templates = new Map<string, readonly Node[]>();
  #next = 0;
  /** The offset in the text up to which parts have been consumed. */
  #offset = 0;
  #lexer = new TemplateLexer('');
  /** The keywords of the actions that wait for their `{{end}}`. */
  readonly #open: string[] = [];
  #declared: readonly string[] = ['$'];

  constructor(text: string, functions: readonly string[]) {
    this.#text = text;
    this.#functions = functions;
    this.#parts = text.split(actions);
  }

  /** Parses the whole text. For a syntax error, throws an Error with Go's message. */
  parse(): Templates {
    try {
      const { nodes, end } = this.#parseNodes();
      if (end) throw new Error(`unexpected {{${end}}}`);
      this.#add(MAIN_TEMPLATE, nodes);
      return this.#templates;
    } catch (error) {
      const line = this.#text.slice(0, this.#offset).split('\n').length;
      throw new Error(`template: ${MAIN_TEMPLATE}:${line}: ${(error as Error).message}`);
    }
  }

  #add(name: string, nodes: readonly Node[]): void {
    if (isBlank(this.#templates.get(name) ?? [])) this.#templates.set(name, nodes);
    else if (!isBlank(nodes))
      throw new Error(`template: multiple definition of template ${JSON.stringify(name)}`);
  }

  /** Parses nodes up to `{{end}}`, `{{else}}` or the end of the text. `end` is the action that stopped it. */
  #parseNodes(): { readonly nodes: Node[]; readonly end: string | undefined } {
    const nodes: Node[] = [];
    while (this.#next < this.#parts.length) {
      const [index, at] = [this.#next++, this.#offset];
      const part = this.#parts[index] ?? '';
      this.#offset += part.length;
      if (index % 2 === 0) {
        if (part.includes('{{')) this.#throwUnclosed(this.#text.slice(at + part.indexOf('{{') + 2));
        nodes.push({ kind: 'text', at, text: this.#trimmed(part, index) });
        continue;
      }
      const action = part.replace(/^\{\{(-\s)?|(\s-)?\}\}$/g, '').trim();
      if (action === 'end' || /^else(\s|$)/.test(action)) return { nodes, end: action };
      const node = action.startsWith('/*') ? undefined : this.#parseAction(action, at);
      if (node) nodes.push(node);
    }
    return { nodes, end: undefined };
  }

  /** Trims the whitespace next to a neighboring action's `{{- ` or ` -}}` marker. */
  #trimmed(text: string, index: number): string {
    const rest = /\s-\}\}$/.test(this.#parts[index - 1] ?? '') ? text.trimStart() : text;
    return /^\{\{-\s/.test(this.#parts[index + 1] ?? '') ? rest.trimEnd() : rest;
  }

  #parseAction(action: string, at: number): Node | undefined {
    const [, keyword, rest = ''] = /^(\w+)(?=[\s.,|:()]|$)(.*)$/s.exec(action) ?? [];
    switch (keyword) {
      case 'if':
      case 'range':
      case 'with':
        return this.#parseBranch(keyword, rest, at);
      case 'define':
      case 'block':
      case 'template':
        return this.#parseNamedTemplate(keyword, rest.trim(), at);
      case 'break':
      case 'continue':
        if (this.#open.findLast((open) => open !== 'if' && open !== 'with') !== 'range')
          throw new Error(`{{${keyword}}} outside {{range}}`);
        return { kind: 'jump', at, to: keyword };
      default:
        return { kind: 'print', at, pipeline: this.#parsePipelineText(action) };
    }
  }

  #parseBody(keyword: string): { readonly nodes: Node[]; readonly end: string } {
    this.#open.push(keyword);
    const { nodes, end } = this.#parseNodes();
    this.#open.pop();
    if (end === undefined) throw new Error('unexpected EOF');
    return { nodes, end };
  }

  #parseBranch(kind: 'if' | 'range' | 'with', condition: string, at: number): Node {
    if (!condition.trim()) throw new Error(`missing value for ${kind}`);
    const outside = this.#declared;
    const pipeline = this.#parsePipelineText(condition, kind);
    const { nodes: body, end } = this.#parseBody(kind);
    const [, next, rest = ''] = /^else\s+(if|with)\b(.*)$/s.exec(end) ?? [];
    const otherwise = end === 'else' ? this.#parseBody('if').nodes : [];
    if (next) otherwise.push(this.#parseBranch(next as 'if' | 'with', rest, at));
    this.#declared = outside;
    return { kind, at, pipeline, body, otherwise };
  }

  /** Parses `define`, which names a template, `template`, which runs one, or `block`, which does both. */
  #parseNamedTemplate(
    keyword: 'define' | 'block' | 'template',
    clause: string,
    at: number,
  ): Node | undefined {
    if (keyword === 'define' && this.#open.length > 0) throw new Error('unexpected <define> in command');
    const unexpected = (text: string): Error => {
      const [token = '}}'] = /^(\.?\w+|\S)/.exec(text) ?? [];
      return new Error(`unexpected ${token === '.' ? '<.>' : JSON.stringify(token)} in ${keyword} clause`);
    };
    const [, quoted, rest = ''] = /^("(?:\\.|[^"\\])*"|`[^`]*`)\s*(.*)$/s.exec(clause) ?? [];
    if (!quoted) throw unexpected(clause);
    if (keyword === 'define' && rest) throw unexpected(rest);
    if (keyword === 'block' && !rest) throw new Error('missing value for block clause');
    const name = unquoted(quoted);
    const pipeline = rest ? this.#parsePipelineText(rest) : undefined;
    if (keyword !== 'template') {
      const outside = this.#declared;
      this.#declared = ['$'];
      const { nodes, end } = this.#parseBody(keyword);
      this.#declared = outside;
      if (end !== 'end') throw new Error(`unexpected {{else}} in ${keyword} clause`);
      this.#add(name, nodes);
    }
    return keyword === 'define' ? undefined : { kind: 'template', at, name, pipeline };
  }

  /**
   * Throws the error for an action without its `}}`. Like Go, it reports an earlier mistake in the action
   * first.
   */
  #throwUnclosed(action: string): never {
    const [start = ''] = keywords.exec(action) ?? [];
    this.#lexer = new TemplateLexer(action.slice(start.length), false);
    this.#parsePipeline(start.trim() || 'command');
    throw new Error('unclosed action');
  }

  /** Parses an action's text as a pipeline. `context` is the action's keyword, for error messages. */
  #parsePipelineText(text: string, context = 'command'): Pipeline {
    this.#lexer = new TemplateLexer(text);
    return { ...this.#parsePipeline(context), text: text.trim() };
  }

  /** Parses a pipeline up to the end of the action, or up to and including `)`. */
  #parsePipeline(context: string): Pipeline {
    const lexer = this.#lexer;
    const declared = this.#parseDeclarations(context);
    const commands: Operand[][] = [[]];
    for (let token = lexer.next(); token !== undefined && token !== ')'; token = lexer.next()) {
      if (token === '|') {
        commands.push([]);
        continue;
      }
      const command = commands.at(-1) ?? [];
      if (!/^[-\w"'`$.(]/.test(token) || token === '-')
        throw unexpectedToken(token, command.length > 0 ? 'operand' : context);
      command.push(this.#parseOperand(token));
      const next = lexer.peek() ?? '';
      if (lexer.isJoined && next !== '|' && next !== ')') throw unexpectedToken(next, 'operand');
    }
    if (commands.length > 1 && commands.at(-1)?.length === 0) commands.pop();
    if (commands.some((command) => command.length === 0)) throw new Error(`missing value for ${context}`);
    return { ...declared, commands };
  }

  /**
   * Parses the variables at the start of a pipeline: `$name :=`, `$name =`, or in a range, `$index, $item
   * :=`.
   */
  #parseDeclarations(context: string): Pick<Pipeline, 'variables' | 'assigns'> {
    const lexer = this.#lexer;
    const variables: string[] = [];
    let mark: string | undefined = ',';
    while (mark === ',' && lexer.peek()?.startsWith('$') && /^(:?=|,)$/.test(lexer.peek(1) ?? '')) {
      variables.push(lexer.next() ?? '');
      mark = lexer.next();
      if (mark !== ',') break;
      if (context !== 'range' || variables.length > 1) throw new Error(`too many declarations in ${context}`);
      if (!lexer.peek()?.startsWith('$')) throw new Error('range can only initialize variables');
    }
    this.#declared = [...this.#declared, ...variables];
    return { variables, assigns: mark === '=' };
  }

  #parseOperand(token: string): Operand {
    if (/^["`]/.test(token)) return { kind: 'value', value: unquoted(token) };
    if (token.startsWith("'")) {
      if (Array.from(token).length !== 3) throw new Error(`malformed character constant: ${token}`);
      return { kind: 'value', value: token.codePointAt(1) };
    }
    if (/^-?\d/.test(token)) return { kind: 'value', value: Number(token) };
    if (['true', 'false', 'nil'].includes(token))
      return { kind: 'value', value: token === 'nil' ? null : token === 'true' };
    if (token === '(') {
      const from = this.#parsePipeline('parenthesized pipeline');
      return { kind: 'path', from, fields: this.#parseFields() };
    }
    if (token.startsWith('$') && !this.#declared.includes(token))
      throw new Error(`undefined variable ${JSON.stringify(token)}`);
    if (token === '.') return { kind: 'path', from: token, fields: [] };
    if (token.startsWith('$')) return { kind: 'path', from: token, fields: this.#parseFields() };
    if (token.startsWith('.'))
      return { kind: 'path', from: '.', fields: [token.slice(1), ...this.#parseFields()] };
    if (!this.#functions.includes(token)) throw new Error(`function ${JSON.stringify(token)} not defined`);
    return { kind: 'function', name: token };
  }

  #parseFields(): string[] {
    const fields: string[] = [];
    while (this.#lexer.isJoined && /^\.\w/.test(this.#lexer.peek() ?? ''))
      fields.push((this.#lexer.next() ?? '').slice(1));
    return fields;
  }
}
