/**
 * Parses a CEL expression by recursive descent. The methods go from the lowest operator precedence to the
 * highest. Only the first syntax error is reported. Its position matches Kubernetes, but its message doesn't.
 */
import {
  children,
  type Expression,
  type ListElement,
  type MapEntry,
  type ParsedExpression,
  type StructField,
} from './ast.ts';
import { isInt, isUint } from './integers.ts';
import { Issues } from './issues.ts';
import { expandMacro, MacroError } from './macros.ts';
import { type Token, tokenize } from './tokens.ts';
import { unquote } from './unquote.ts';
import { type CelValue, Uint } from './values.ts';

const RECURSION_MAX = 250;
const CODE_POINTS_MAX = 100_000;

const reserved = new Set(
  'as break const continue else for function if import let loop package namespace return var void while'.split(
    ' ',
  ),
);

/** The binary operators, grouped by precedence, lowest first. */
const binaryOperators: readonly (readonly string[])[] = [
  ['==', '!=', '<', '<=', '>', '>=', 'in'],
  ['+', '-'],
  ['*', '/', '%'],
];

/** Parses a CEL expression into a syntax tree. Throws a CompileError if the expression isn't valid. */
export function parse(text: string): ParsedExpression {
  return new Parser(text).parse();
}

class Parser {
  readonly #positions = new Map<number, number>();
  /** The height of each node's subtree, counting the node itself. */
  readonly #heights = new Map<Expression, number>();
  readonly #issues: Issues;
  #tokens: readonly Token[] = [];
  #index = 0;
  #depth = 0;

  constructor(text: string) {
    this.#issues = new Issues({ text, positions: this.#positions });
  }

  parse(): ParsedExpression {
    const { source } = this.#issues;
    const size = [...source.text].length;
    if (size > CODE_POINTS_MAX)
      this.#issues.fail(
        undefined,
        `expression code point size exceeds limit: size: ${size}, limit ${CODE_POINTS_MAX}`,
      );
    this.#tokens = tokenize(source.text);
    const expression = this.#expression();
    if (this.#peek().kind !== 'end') this.#unexpected('an operator or the end of the expression');
    this.#issues.throwIfAny();
    return { expression, source };
  }

  /** Allocates an ID for a node that a macro generates. It gets the source position of the node `at`. */
  id(at: number): number {
    return this.#idAt({ position: this.#positions.get(at) ?? 0 });
  }

  #expression(): Expression {
    if (++this.#depth > RECURSION_MAX)
      this.#issues.fail(undefined, `expression recursion limit exceeded: ${RECURSION_MAX}`);
    let result = this.#logical('||');
    const question = this.#accept('?');
    if (question) {
      const ifTrue = this.#logical('||');
      this.#expect(':');
      result = this.#call(question, '_?_:_', [result, ifTrue, this.#expression()]);
    }
    this.#depth--;
    return result;
  }

  /** Parses a chain of `||` or `&&` into a balanced tree, so that a long chain doesn't nest deeply. */
  #logical(symbol: '||' | '&&'): Expression {
    const operand = (): Expression => (symbol === '||' ? this.#logical('&&') : this.#binary(0));
    const terms = [operand()];
    const operators: Token[] = [];
    for (let operator = this.#accept(symbol); operator; operator = this.#accept(symbol)) {
      operators.push(operator);
      terms.push(operand());
    }
    const join = (first: number, last: number): Expression => {
      if (first === last) return terms[first] as Expression;
      const middle = (first + last) >> 1;
      const halves = [join(first, middle), join(middle + 1, last)];
      return this.#call(operators[middle] as Token, `_${symbol}_`, halves);
    };
    return join(0, operators.length);
  }

  #binary(level: number): Expression {
    const symbols = binaryOperators[level];
    if (!symbols) return this.#unary();
    let left = this.#binary(level + 1);
    for (let operator = this.#accept(...symbols); operator; operator = this.#accept(...symbols)) {
      const name = operator.text === 'in' ? '@in' : `_${operator.text}_`;
      left = this.#call(operator, name, [left, this.#binary(level + 1)]);
    }
    return left;
  }

  /** Parses a value with any leading `!` or `-` operators. Pairs cancel out, so `!!x` is `x`. */
  #unary(): Expression {
    const sign = this.#isAtNegativeNumber() ? undefined : this.#accept('!', '-');
    if (!sign) return this.#member();
    let count = 1;
    while (this.#accept(sign.text)) count++;
    const operand = this.#member();
    return count % 2 === 0 ? operand : this.#call(sign, `${sign.text}_`, [operand]);
  }

  /** Parses a value, followed by any number of `.field`, `.method()` and `[index]`. */
  #member(): Expression {
    let value = this.#primary();
    for (let opener = this.#accept('.', '['); opener; opener = this.#accept('.', '[')) {
      const isOptional = this.#accept('?') !== undefined;
      if (opener.text === '.') value = this.#select(value, opener, isOptional);
      else {
        const index = this.#expression();
        this.#expect(']');
        value = this.#call(opener, isOptional ? '_[?_]' : '_[_]', [value, index]);
      }
    }
    return value;
  }

  #select(operand: Expression, dot: Token, isOptional: boolean): Expression {
    const name = this.#fieldName();
    if (isOptional) return this.#call(dot, '_?._', [operand, this.#literal(name, name.text)]);
    const parenthesis = this.#accept('(');
    if (parenthesis) return this.#call(parenthesis, name.text, this.#arguments(), operand);
    return this.#checkHeight({
      id: this.#idAt(dot),
      kind: 'select',
      operand,
      field: name.text,
      testOnly: false,
    });
  }

  #primary(): Expression {
    const start = this.#peek();
    if (start.kind === 'name' || start.text === '.') return this.#named();
    if (this.#accept('[')) return this.#list(start);
    if (this.#accept('{')) return this.#map(start);
    if (!this.#accept('(')) return this.#constant();
    const inner = this.#expression();
    this.#expect(')');
    return inner;
  }

  /** Parses a variable, a function call, or an object such as `Object.spec{replicas: 1}`. */
  #named(): Expression {
    const start = this.#peek();
    const prefix = this.#accept('.') ? '.' : '';
    if (this.#peek().kind !== 'name') this.#unexpected('a name');
    let length = 1;
    while (this.#peek(length).text === '.' && this.#peek(length + 1).kind === 'name') length += 2;
    if (this.#peek(length).text === '{')
      return this.#struct(prefix + Array.from({ length }, () => this.#next().text).join(''));
    const name = this.#next();
    if (reserved.has(name.text)) this.#issues.report(start.position, `reserved identifier: ${name.text}`);
    const parenthesis = this.#accept('(');
    if (parenthesis) return this.#call(parenthesis, prefix + name.text, this.#arguments());
    return { id: this.#idAt(name), kind: 'ident', name: prefix + name.text };
  }

  #arguments(): Expression[] {
    if (this.#accept(')')) return [];
    const args = [this.#expression()];
    while (this.#accept(',')) args.push(this.#expression());
    this.#expect(')');
    return args;
  }

  #list(bracket: Token): Expression {
    const elements = this.#items<ListElement>(']', (optional) => ({ optional, value: this.#expression() }));
    return this.#checkHeight({ id: this.#idAt(bracket), kind: 'list', elements });
  }

  #map(brace: Token): Expression {
    const entries = this.#items<MapEntry>('}', (optional) => {
      const key = this.#expression();
      return { id: this.#idAt(this.#expect(':')), optional, key, value: this.#expression() };
    });
    return this.#checkHeight({ id: this.#idAt(brace), kind: 'map', entries });
  }

  #struct(type: string): Expression {
    const id = this.#idAt(this.#expect('{'));
    const fields = this.#items<StructField>('}', (optional) => {
      const name = this.#fieldName().text;
      return { id: this.#idAt(this.#expect(':')), optional, name, value: this.#expression() };
    });
    return this.#checkHeight({ id, kind: 'struct', type, fields });
  }

  /**
   * Parses comma-separated items up to `closer`. Each item may start with `?`. A trailing comma is allowed,
   * even in an empty list: `[,]`.
   */
  #items<T>(closer: string, item: (isOptional: boolean) => T): T[] {
    const items: T[] = [];
    if (!this.#accept(','))
      while (this.#peek().text !== closer) {
        items.push(item(this.#accept('?') !== undefined));
        if (!this.#accept(',')) break;
      }
    this.#expect(closer);
    return items;
  }

  #fieldName(): Token {
    const { kind, position } = this.#peek();
    // Kubernetes doesn't enable CEL's syntax for field names in backticks.
    if (kind === 'quotedName') this.#issues.report(position, "unsupported syntax: '`'");
    else if (kind !== 'name') this.#unexpected("a field's name");
    return this.#next();
  }

  #constant(): Expression {
    const start = this.#peek();
    const sign = this.#isAtNegativeNumber() ? this.#next().text : '';
    const { kind, text } = this.#peek();
    const consumeLiteral = (
      value: CelValue,
      isValid = true,
      problem = `invalid ${kind} literal`,
    ): Expression => {
      this.#next();
      if (!isValid) this.#issues.report(start.position, problem);
      return this.#literal(start, value);
    };
    if (kind === 'int') {
      const value = sign ? -BigInt(text) : BigInt(text);
      return consumeLiteral(value, isInt(value));
    }
    if (kind === 'uint') {
      const value = BigInt(text.slice(0, -1));
      return consumeLiteral(new Uint(value), isUint(value));
    }
    if (kind === 'double') return consumeLiteral(Number(sign + text), Number.isFinite(Number(text)));
    if (kind === 'string' || kind === 'bytes') {
      const value = unquote(kind === 'bytes' ? text.slice(1) : text, kind === 'bytes');
      return typeof value === 'object' && 'error' in value
        ? consumeLiteral('', false, value.error)
        : consumeLiteral(value);
    }
    if (text === 'true' || text === 'false') return consumeLiteral(text === 'true');
    return text === 'null' ? consumeLiteral(null) : this.#unexpected('a value');
  }

  /**
   * Whether a negative number comes next. Its sign is parsed as part of the literal, because the smallest int
   * has no positive counterpart.
   */
  #isAtNegativeNumber(): boolean {
    return this.#peek().text === '-' && ['int', 'double'].includes(this.#peek(1).kind);
  }

  #literal(token: Token, value: CelValue): Expression {
    return { id: this.#idAt(token), kind: 'literal', value };
  }

  /** Builds a call node, or expands the call if it's a macro such as `has` or `all`. */
  #call(token: Token, name: string, args: readonly Expression[], target?: Expression): Expression {
    const call = { id: this.#idAt(token), name, args, ...(target && { target }) };
    try {
      const node: Expression = { ...call, kind: 'call' };
      return this.#checkHeight(expandMacro(this, call) ?? node, children(node));
    } catch (error) {
      if (!(error instanceof MacroError)) throw error;
      this.#issues.reportAtNode(error.at, error.message);
      return { id: call.id, kind: 'ident', name: '' };
    }
  }

  /** Records a node's height, and fails if it's too high for the recursive type checker and evaluator. */
  #checkHeight(node: Expression, childNodes = children(node)): Expression {
    const height = 1 + childNodes.reduce((most, child) => Math.max(most, this.#heights.get(child) ?? 1), 0);
    if (height > RECURSION_MAX) this.#issues.fail(undefined, 'max recursion depth exceeded');
    this.#heights.set(node, height);
    return node;
  }

  #idAt({ position }: Pick<Token, 'position'>): number {
    const id = this.#positions.size + 1;
    this.#positions.set(id, position);
    return id;
  }

  #peek(ahead = 0): Token {
    return (this.#tokens[this.#index + ahead] ?? this.#tokens.at(-1)) as Token;
  }

  #next(): Token {
    const token = this.#peek();
    this.#index++;
    return token;
  }

  #accept(...symbols: readonly string[]): Token | undefined {
    return symbols.includes(this.#peek().text) ? this.#next() : undefined;
  }

  #expect(symbol: string): Token {
    return this.#accept(symbol) ?? this.#unexpected(`'${symbol}'`);
  }

  #unexpected(wanted: string): never {
    const { kind, text, position } = this.#peek();
    const found =
      kind === 'end' ? 'the expression ends here' : `found ${kind === 'string' ? text : `'${text}'`}`;
    const isBrokenString = kind === 'invalid' && /["']/.test(text);
    const problem = isBrokenString
      ? "this string isn't closed, or has an invalid escape"
      : `expected ${wanted}, but ${found}`;
    return this.#issues.fail(position, `Syntax error: ${problem}`);
  }
}
