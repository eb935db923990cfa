/**
 * Settings that add, remove or swap whole pieces of code. The pieces are predefined, and the setting's value
 * only selects among them.
 */

import type { Range } from '../../../../explain/code/search-code.ts';
import {
  type CodeMatch,
  type CodeSearch,
  type SearchScope,
  searchCode,
} from '../../../../explain/code/search-code.ts';
import { AmbiguousSettingError, type Place, replaceRange, uniqueMatch } from './place.ts';

type Position = ({ readonly after: string } | { readonly before: string }) & SearchScope;

/**
 * A switch that adds or removes the statements in `piece`. They're inserted next to an anchor: the statement
 * that contains `position.after` or `position.before`.
 */
export const lines = (piece: string, position: Position): Place => ({
  find(text) {
    const code = searchCode(text);
    const match = uniqueMatch(code.text, findStatements(code, piece, position));
    const anchors = code.matches('after' in position ? position.after : position.before, {
      ...position,
      above: '',
    });
    if (match) {
      // Don't touch the statement if it's in another block: the reader wrote it, or made it conditional.
      const isBeside = (anchor: CodeMatch): boolean =>
        blockFor(code, anchor, position) === code.parents[match.first];
      if (anchors.length > 0 && !anchors.some(isBeside))
        throw AmbiguousSettingError.edited(text, match.range[0]);
      const range = withEnding(code, match, piece);
      return { value: true, range, write: (isOn) => (isOn ? text : removePiece(code, range, piece)) };
    }
    const [longest = ''] = statementsIn(piece).sort((a, b) => b.length - a.length);
    const [rest] = findStatements(code, longest, position);
    if (rest) throw AmbiguousSettingError.edited(text, rest.range[0]);
    const at = findInsertionOffset(code, anchors, position);
    if (at === undefined) return undefined;
    return { value: false, write: (isOn) => (isOn ? insertPiece(code, at, piece.trimEnd()) : text) };
  },
});

/**
 * A setting that chooses one of several named pieces of code. If one piece contains another, the longer match
 * wins.
 */
export const oneOf = (pieces: Readonly<Record<string, string>>): Place => ({
  find(text) {
    const code = searchCode(text);
    const all = Object.entries(pieces)
      .sort(([, a], [, b]) => b.length - a.length)
      .flatMap(([value, piece]) =>
        code
          .matches(piece)
          .map((match) => ({ ...match, value, piece, range: withEnding(code, match, piece) })),
      );
    const outer = all.filter(
      ({ range }, at) => !all.slice(0, at).some((longer) => contains(longer.range, range)),
    );
    const inCode = outer.filter(({ isCode }) => isCode);
    const current = uniqueMatch(code.text, inCode.length > 0 ? inCode : outer);
    if (!current) return undefined;
    const { value, range, piece } = current;
    // Give up if a piece's constant is declared outside the match, because a swap could declare it twice.
    const rest = Object.values(pieces)
      .flatMap(statementsIn)
      .flatMap((statement) =>
        statement.startsWith('const ') ? code.matches(statement.split('=')[0] ?? '') : [],
      )
      .find((match) => match.isCode && !contains(range, match.range));
    if (rest) throw AmbiguousSettingError.edited(text, rest.range[0]);
    const wanted = (name: string): string => (Object.hasOwn(pieces, name) && pieces[name]) || piece;
    return { value, range, write: (name) => code.replace(range, wanted(`${name}`).trim(), piece) };
  },
});

const contains = (outer: Range, inner: Range): boolean => inner[0] >= outer[0] && inner[1] <= outer[1];

const statementsIn = (piece: string): string[] => piece.split(/(?<=;)\n(?=\S)/);

/**
 * Finds where `piece` occurs as whole statements. For example, `await stop();` doesn't match in `if (x) await
 * stop();`.
 */
const findStatements = (code: CodeSearch, piece: string, scope: SearchScope): CodeMatch[] =>
  code
    .matches(piece, scope)
    .filter(
      ({ isCode, first, last }) =>
        isCode &&
        code.endsStatement(first - 1) &&
        (/^[;,]$/.test(code.textAt(last + 1) ?? '') || code.endsStatement(last)),
    );

/** Extends a match's range to include the piece's final semicolon or comma, and its comments. */
function withEnding(code: CodeSearch, { range, last }: CodeMatch, piece: string): Range {
  const pieceCode = searchCode(piece);
  const ending = pieceCode.tokens.at(-1)?.text ?? '';
  let [from, to] = range;
  if (/^[;,]$/.test(ending) && code.textAt(last + 1) === ending) to = code.tokens[last + 1]?.to ?? to;
  const comments = code.comments.filter(({ text }) =>
    pieceCode.comments.some((each) => each.text === text.trim()),
  );
  const isBlank = (start: number, end: number): boolean =>
    start <= end && !code.text.slice(start, end).trim();
  for (const comment of comments.toReversed()) if (isBlank(comment.to, from)) from = comment.from;
  for (const comment of comments) if (isBlank(to, comment.from)) to = comment.to;
  return [from, to];
}

/** Removes a piece of code. Also removes its lines, unless the reader has put something else on them. */
function removePiece(code: CodeSearch, [from, to]: Range, piece: string): string {
  const before = /\n[ \t]*$/.exec(code.text.slice(0, from));
  const after = /^[ \t]*(?=\r?\n|$)/.exec(code.text.slice(to));
  const alone = code.replace([from, to], '', piece);
  const hasComments = alone.length > code.text.length - (to - from);
  return before && after && !hasComments
    ? replaceRange(code.text, [before.index, to + after[0].length], '')
    : alone;
}

/**
 * Returns the token index of the `{` that opens the block where the piece belongs, or -1 for the top level.
 */
function blockFor(code: CodeSearch, { first, last }: CodeMatch, position: Position): number | undefined {
  if ('after' in position && code.textAt(last) === '{') return last;
  return code.parents[code.statementAround(first, last)[0]];
}

/**
 * Returns the offset at which to insert the piece. Several anchors are fine, because an insertion overwrites
 * nothing.
 */
function findInsertionOffset(
  code: CodeSearch,
  anchors: readonly CodeMatch[],
  position: Position,
): number | undefined {
  const anchor = code.outermost(anchors);
  if (!anchor) return undefined;
  const [first, last] = code.statementAround(anchor.first, anchor.last);
  if ('before' in position) {
    const [from] = code.rangeOf(first, last);
    return /\n[ \t]*$/.exec(code.text.slice(0, from))?.index ?? from;
  }
  const [, to] = code.rangeOf(first, code.textAt(anchor.last) === '{' ? anchor.last : last);
  return to + (/^[ \t]*(?:\/\/.*)?(?=\r?\n|$)/.exec(code.text.slice(to))?.[0].length ?? 0);
}

const insertPiece = ({ text }: CodeSearch, at: number, piece: string): string =>
  replaceRange(text, [at, at], `\n${piece}${/^(?:\r?\n|$)/.test(text.slice(at)) ? '' : '\n'}`);
