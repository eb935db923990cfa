/** Parses JSON input, such as a flag's value or a server's response, with Go's error messages. */

import { parseJson } from '../../api/go-json/json-text.ts';
import { ParseError } from '../../api/go-json/json-values.ts';
import { CommandError } from '../errors/errors.ts';

/** Parses JSON. If it's invalid, throws a CommandError with `prefix` followed by Go's error message. */
export function parseJsonOrThrow(text: string, prefix = ''): unknown {
  try {
    parseJson(text);
    return JSON.parse(text);
  } catch (error) {
    throw error instanceof ParseError || error instanceof SyntaxError
      ? new CommandError(prefix + error.message)
      : error;
  }
}
