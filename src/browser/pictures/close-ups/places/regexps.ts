/**
 * Uses a full TypeScript parser to check whether a slash starts a regular expression. This file loads on
 * demand.
 */
import { parse } from 'sucrase/dist/parser/index.js';
import { TokenType } from 'sucrase/dist/parser/tokenizer/types.js';

export function startsRegexp(program: string, offset: number): boolean {
  try {
    const { tokens } = parse(program, false, true, false);
    return tokens.some(({ type, start }) => type === TokenType.regexp && start === offset);
  } catch {
    return false; // The run reports the syntax error.
  }
}
