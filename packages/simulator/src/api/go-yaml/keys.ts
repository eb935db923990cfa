/** Recognizes a YAML key by the colon after it. A key must fit on one line, in 1,024 characters. */
import type { Position } from './position.ts';
import { skipSpace, skipToken, tokenAt, type YamlToken } from './scanner.ts';

const KEY_LENGTH_MAX = 1024;

const partsOfKey: readonly YamlToken[] = ['plain', 'quoted', 'alias', 'anchor', 'tag', '[', '{'];
const blockIndicators: Partial<Record<YamlToken, string>> = {
  '-': 'block sequence entries',
  '?': 'mapping keys',
  ':': 'mapping values',
};

/** Whether the text from `start` to `end` can be a key: it has to be short, and on one line. */
export const fitsKey = (start: Position, end: Position): boolean =>
  end.line === start.line && end.at - start.at <= KEY_LENGTH_MAX;

/**
 * If a key starts here, returns the index of its colon. Throws a ParseError for a malformed token, or if the
 * indentation requires a key but there's no colon.
 */
export function findKeyColon(start: Position, indent: number): number | undefined {
  if (!start.startsEntry || !partsOfKey.includes(tokenAt(start))) return undefined;
  const ahead = start.copy();
  const noKey = (): undefined => {
    if (start.brackets === 0 && start.column === indent) ahead.fail("could not find expected ':'");
  };
  for (skipToken(ahead, indent); fitsKey(start, ahead); skipToken(ahead, indent)) {
    skipSpace(ahead, indent);
    if (ahead.brackets > start.brackets) continue;
    const token = tokenAt(ahead);
    if (token === ':') return fitsKey(start, ahead) ? ahead.at : noKey();
    checkIndicator(ahead);
    if (ahead.startsEntry || !partsOfKey.includes(token)) {
      noKey();
      if (ahead.column >= indent) skipToken(ahead, indent);
      return undefined;
    }
  }
  return noKey();
}

/** Throws a ParseError if there's a `-`, `?` or `:` where no entry can start. */
export function checkIndicator(here: Position): void {
  if (here.brackets > 0 || here.startsEntry) return;
  const what = blockIndicators[tokenAt(here)];
  if (what) here.fail(`${what} are not allowed in this context`);
}
