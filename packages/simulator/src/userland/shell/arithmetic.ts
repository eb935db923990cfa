/** Evaluates the C-like integer expressions in a shell's `$((…))`. Source: POSIX.1-2024, XCU 2.6.4. */
import { ExpansionError } from './syntax.ts';

type Operation = (left: number, right: number) => number | boolean;

/** The binary operators, from the lowest precedence to the highest. Operators in one row bind equally. */
const levels: readonly Readonly<Record<string, Operation>>[] = [
  { '||': (a, b) => Boolean(a || b) },
  { '&&': (a, b) => Boolean(a && b) },
  { '|': (a, b) => a | b },
  { '^': (a, b) => a ^ b },
  { '&': (a, b) => a & b },
  { '==': (a, b) => a === b, '!=': (a, b) => a !== b },
  { '<=': (a, b) => a <= b, '>=': (a, b) => a >= b, '<': (a, b) => a < b, '>': (a, b) => a > b },
  {
    '<<': (a, b) => Number(BigInt(a) << BigInt(b & 63)),
    '>>': (a, b) => Number(BigInt(a) >> BigInt(b & 63)),
  },
  { '+': (a, b) => a + b, '-': (a, b) => a - b },
  { '*': (a, b) => a * b, '/': (a, b) => Math.trunc(a / divisor(b)), '%': (a, b) => a % divisor(b) },
  { '**': power },
];

const TOKEN =
  /\s*(\d[\w#]*|[A-Za-z_]\w*(?:\[[^\]]*\])?|\*\*|<<=|>>=|[-+*/%&|^<>=!]=|\+\+|--|&&|\|\||<<|>>|[-+*/%&|^~!<>=?:(),])/y;

interface Variables {
  get(name: string): string;
  set(name: string, value: string): void;
}

const syntaxError = (): ExpansionError => new ExpansionError('arithmetic syntax error');

/** Returns the value of an expression. Throws an ExpansionError with the shell's message. */
export function evaluateArithmetic(expression: string, variables: Variables): number {
  const tokens: string[] = [];
  for (let at = 0; expression.slice(at).trim() !== ''; at = TOKEN.lastIndex) {
    TOKEN.lastIndex = at;
    const token = TOKEN.exec(expression)?.[1];
    if (token === undefined) throw syntaxError();
    tokens.push(token);
  }
  if (tokens.length === 0) return 0;
  const reader = new Expression(tokens, variables);
  let value = reader.assignment();
  while (tokens[0] === ',') {
    tokens.shift();
    value = reader.assignment();
  }
  if (tokens.length > 0) throw syntaxError();
  return value;
}

class Expression {
  readonly #tokens: string[];
  readonly #variables: Variables;
  /** True inside an operand that's parsed but not evaluated, such as the right side of `0 && n++`. */
  #isSkipping = false;

  constructor(tokens: string[], variables: Variables) {
    this.#tokens = tokens;
    this.#variables = variables;
  }

  assignment(): number {
    const [name = '', operator = ''] = this.#tokens;
    if (/^[A-Za-z_]/.test(name) && /^(?:[-+*/%&|^]|<<|>>)?=$/.test(operator)) {
      this.#tokens.splice(0, 2);
      const right = this.assignment();
      if (this.#isSkipping) return 0;
      const value = operator === '=' ? right : calculate(operator.slice(0, -1), this.#value(name), right);
      this.#variables.set(name, String(value));
      return value;
    }
    return this.#conditional();
  }

  #conditional(): number {
    const condition = this.#binary(0);
    if (this.#tokens[0] !== '?') return condition;
    this.#tokens.shift();
    const yes = this.#skipIf(condition === 0, () => this.assignment());
    this.#expect(':');
    const no = this.#skipIf(condition !== 0, () => this.assignment());
    return condition ? yes : no;
  }

  #binary(level: number): number {
    const operators = levels[level];
    if (!operators) return this.#unary();
    let left = this.#binary(level + 1);
    while (Object.hasOwn(operators, this.#tokens[0] ?? '')) {
      const operator = this.#tokens.shift() as string;
      const shortCircuits = operator === (left ? '||' : '&&');
      const right = this.#skipIf(shortCircuits, () => this.#binary(level + 1));
      if (!this.#isSkipping) left = calculate(operator, left, right);
    }
    return left;
  }

  #skipIf(shouldSkip: boolean, readOperand: () => number): number {
    const wasSkipping = this.#isSkipping;
    this.#isSkipping ||= shouldSkip;
    const value = readOperand();
    this.#isSkipping = wasSkipping;
    return value;
  }

  #unary(): number {
    const token = this.#tokens.shift() ?? '';
    if (token === '-') return -this.#unary();
    if (token === '+') return this.#unary();
    if (token === '!') return this.#unary() ? 0 : 1;
    if (token === '~') return ~this.#unary();
    if (token === '++' || token === '--') return this.#step(this.#tokens.shift() ?? '', token);
    if (token === '(') {
      const value = this.assignment();
      this.#expect(')');
      return value;
    }
    if (/^\d/.test(token)) return parseInteger(token);
    if (!/^[A-Za-z_]/.test(token)) throw syntaxError();
    const next = this.#tokens[0];
    if (next !== '++' && next !== '--') return this.#value(token);
    this.#tokens.shift();
    const before = this.#value(token);
    this.#step(token, next);
    return before;
  }

  #step(name: string, operator: string): number {
    if (this.#isSkipping) return 0;
    const value = this.#value(name) + (operator === '++' ? 1 : -1);
    this.#variables.set(name, String(value));
    return value;
  }

  #value(name: string): number {
    if (this.#isSkipping) return 0;
    const text = this.#variables.get(name).trim();
    if (/^(0|-?[1-9]\d*)?$/.test(text)) return Number(text);
    // A variable's value can itself be an expression. Evaluate it, but reject a reference back to this
    // variable.
    const others: Variables = {
      get: (other) => {
        if (other === name) throw new ExpansionError('expression recursion loop detected');
        return this.#variables.get(other);
      },
      set: this.#variables.set,
    };
    return evaluateArithmetic(text, others);
  }

  #expect(token: string): void {
    if (this.#tokens.shift() !== token) throw syntaxError();
  }
}

/**
 * Parses an integer literal: decimal (`10`), octal (`010`), hexadecimal (`0x10`) or with a base (`2#101`).
 */
function parseInteger(token: string): number {
  const [base, digits] = token.split('#');
  const value = digits ? Number.parseInt(digits, Number(base)) : Number(token.replace(/^0(?=\d)/, '0o'));
  if (Number.isNaN(value)) throw syntaxError();
  return value;
}

const calculate = (operator: string, left: number, right: number): number =>
  Number(levels.find((operators) => operator in operators)?.[operator]?.(left, right));

function divisor(value: number): number {
  if (value === 0) throw new ExpansionError('divide by zero');
  return value;
}

function power(base: number, exponent: number): number {
  if (exponent < 0) throw new ExpansionError('exponent less than 0');
  return Array.from({ length: Math.min(exponent, 64) }).reduce<number>((product) => product * base, 1);
}
