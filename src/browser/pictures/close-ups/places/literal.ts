/** Reads and writes settings that are literals in the program, such as the 3 in `weight: 3`. */
import { type CodeSearch, type SearchScope, searchCode } from '../../../../explain/code/search-code.ts';
import { formatLiteral, LITERAL, parseLiteral } from './literal-text.ts';
import { type LocatedSetting, type Place, uniqueMatch } from './place.ts';

interface LiteralOptions extends SearchScope {
  /** The code after the literal, such as `).then(`. */
  readonly followedBy?: string;
}

/** Locates the literal that follows a piece of code: `literal('weight: ')`. */
export const literal = (before: string, { followedBy, ...scope }: LiteralOptions = {}): Place => ({
  find(text) {
    const code = searchCode(text);
    const follows = followedBy && code.matches(followedBy).map(({ first }) => first);
    const match = uniqueMatch(
      code.text,
      code
        .matches(before, scope)
        .filter(({ isCode, last }) => isCode && (!follows || follows.includes(last + 2))),
    );
    return match && literalAt(code, match.last + 1);
  },
});

/**
 * Locates a property's value in the object that `piece` opens or is part of: `property('const yours = {',
 * 'weight')`.
 */
export const property = (piece: string, key: string): Place => ({
  find(text) {
    const code = searchCode(text);
    const objects = code
      .matches(piece)
      .flatMap(({ isCode, last }) => (isCode ? [code.textAt(last) === '{' ? last : code.parents[last]] : []));
    const match = uniqueMatch(
      code.text,
      code.matches(`${key}:`).filter(({ isCode, first }) => isCode && objects.includes(code.parents[first])),
    );
    return match && literalAt(code, match.last + 1);
  },
});

const WHOLE_LITERAL = new RegExp(`^(?:${LITERAL})$`);

/**
 * Reads the literal at a token index. Returns undefined if there's none, or if it starts a longer expression,
 * such as `3 * 2`.
 */
export function literalAt(code: CodeSearch, first: number): LocatedSetting | undefined {
  let last = code.textAt(first) === '-' ? first + 1 : first;
  if (code.textAt(first) === '[') last = code.tokens.findIndex(({ text }, at) => at > first && text === ']');
  const source = code.tokens
    .slice(first, last + 1)
    .map(({ text }) => text)
    .join('');
  const isWhole = /^[;,)}\]]$/.test(code.textAt(last + 1) ?? ';') || code.endsStatement(last);
  if (!isWhole || !WHOLE_LITERAL.test(source)) return undefined;
  const range = code.rangeOf(first, last);
  const quote = /^\[?"/.test(source) ? '"' : "'";
  return {
    value: parseLiteral(source),
    range,
    write: (value) => code.replace(range, formatLiteral(value, quote)),
  };
}
