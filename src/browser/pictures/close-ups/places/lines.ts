/** Places that are whole pieces of code. The code is the book's, and the setting only says which piece is there. */
import { type Code, codeOf, type Match, type Scope } from './code.ts';
import { type Place, type Range, spliced, Unsure } from './place.ts';

type Position = ({ readonly after: string } | { readonly before: string }) & Scope;

/** A switch that adds or removes statements. They go next to the statement that has `after` or `before` in it. */
export const lines = (piece: string, position: Position): Place => ({
  find(text) {
    const code = codeOf(text);
    const match = code.only(statementsLike(code, piece, position));
    const anchors = code.matches('after' in position ? position.after : position.before, {
      ...position,
      above: '',
    });
    if (match) {
      // The same statement in another block is the reader's, or runs on their condition.
      const isBeside = (anchor: Match): boolean =>
        blockFor(code, anchor, position) === code.parents[match.first];
      if (anchors.length > 0 && !anchors.some(isBeside)) throw Unsure.edited(text, match.range[0]);
      const range = withEnding(code, match, piece);
      return { value: true, range, write: (isOn) => (isOn ? text : removed(code, range, piece)) };
    }
    const [longest = ''] = statementsIn(piece).sort((a, b) => b.length - a.length);
    const [rest] = statementsLike(code, longest, position);
    if (rest) throw Unsure.edited(text, rest.range[0]);
    const at = offsetFor(code, anchors, position);
    if (at === undefined) return undefined;
    return { value: false, write: (isOn) => (isOn ? inserted(code, at, piece.trimEnd()) : text) };
  },
});

/** A choice between pieces of code, by their names. If one piece contains another, the longer one counts. */
export const oneOf = (pieces: Readonly<Record<string, string>>): Place => ({
  find(text) {
    const code = codeOf(text);
    const all = Object.entries(pieces)
      .sort(([, a], [, b]) => b.length - a.length)
      .flatMap(([value, piece]) =>
        code
          .matches(piece)
          .map((match) => ({ ...match, value, piece, range: withEnding(code, match, piece) })),
      );
    const outer = all.filter(({ range }, at) => !all.slice(0, at).some((longer) => has(longer.range, range)));
    const inCode = outer.filter(({ isCode }) => isCode);
    const found = code.only(inCode.length > 0 ? inCode : outer);
    if (!found) return undefined;
    const { value, range, piece } = found;
    // Another piece would declare the same names again.
    const rest = Object.values(pieces)
      .flatMap(statementsIn)
      .flatMap((statement) =>
        statement.startsWith('const ') ? code.matches(statement.split('=')[0] ?? '') : [],
      )
      .find((match) => match.isCode && !has(range, match.range));
    if (rest) throw Unsure.edited(text, rest.range[0]);
    const wanted = (name: string): string => (Object.hasOwn(pieces, name) && pieces[name]) || piece;
    return { value, range, write: (name) => code.replace(range, wanted(`${name}`).trim(), piece) };
  },
});

const has = (outer: Range, inner: Range): boolean => inner[0] >= outer[0] && inner[1] <= outer[1];

const statementsIn = (piece: string): string[] => piece.split(/(?<=;)\n(?=\S)/);

/** The piece doesn't count as a part of a longer statement, such as `if (x) await stop();`. */
const statementsLike = (code: Code, piece: string, scope: Scope): Match[] =>
  code
    .matches(piece, scope)
    .filter(
      ({ isCode, first, last }) =>
        isCode &&
        code.endsStatement(first - 1) &&
        (/^[;,]$/.test(code.textAt(last + 1) ?? '') || code.endsStatement(last)),
    );

/** A match's range with the piece's last semicolon or comma, and with its comments. */
function withEnding(code: Code, { range, last }: Match, piece: string): Range {
  const own = codeOf(piece);
  const ending = own.tokens.at(-1)?.text ?? '';
  let [from, to] = range;
  if (/^[;,]$/.test(ending) && code.textAt(last + 1) === ending) to = code.tokens[last + 1]?.to ?? to;
  const comments = code.comments.filter(({ text }) => own.comments.some((each) => each.text === text.trim()));
  const isBlank = (start: number, end: number): boolean =>
    start <= end && !code.text.slice(start, end).trim();
  for (const comment of comments.toReversed()) if (isBlank(comment.to, from)) from = comment.from;
  for (const comment of comments) if (isBlank(to, comment.from)) to = comment.to;
  return [from, to];
}

/** Takes the lines away too, unless the reader has something else on them. */
function removed(code: Code, [from, to]: Range, piece: string): string {
  const before = /\n[ \t]*$/.exec(code.text.slice(0, from));
  const after = /^[ \t]*(?=\r?\n|$)/.exec(code.text.slice(to));
  const alone = code.replace([from, to], '', piece);
  const hasComments = alone.length > code.text.length - (to - from);
  return before && after && !hasComments
    ? spliced(code.text, [before.index, to + after[0].length], '')
    : alone;
}

/** The index of the brace around the lines that belong next to this anchor, or -1 at the top level. */
function blockFor(code: Code, { first, last }: Match, position: Position): number | undefined {
  if ('after' in position && code.textAt(last) === '{') return last;
  return code.parents[code.statementAround(first, last)[0]];
}

/** New lines change no value of the reader's, so one of several anchors will do. */
function offsetFor(code: Code, anchors: readonly Match[], position: Position): number | undefined {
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

const inserted = ({ text }: Code, at: number, piece: string): string =>
  spliced(text, [at, at], `\n${piece}${/^(?:\r?\n|$)/.test(text.slice(at)) ? '' : '\n'}`);
