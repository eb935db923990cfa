/**
 * Draws a program as static, syntax-highlighted code while no editor is open. Lines that the reader changed
 * are marked.
 */
import { Fragment, type VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { CodeText, type Token } from '../../base/code/code-text.tsx';
import { lineClasses } from '../../base/code/indentation.ts';
import type { LineRange, LineSpan } from '../editor/editor.ts';
import { smallestEdit } from '../editor/smallest-edit.ts';

/** Maps the text of a line to its syntax highlighting tokens. */
export type TokensByLine = ReadonlyMap<string, readonly Token[]>;

/** Reads the syntax highlighting tokens from the HTML that was rendered at build time. */
export function readTokensByLine(code: Element): TokensByLine {
  const tokenOf = (node: Node): Token => ({
    text: node.textContent ?? '',
    class: (node as Element).className,
  });
  return new Map(
    [...code.querySelectorAll('.line')].map((line) => [line.textContent, [...line.childNodes].map(tokenOf)]),
  );
}

/** A range within a line that gets `class` instead of its syntax highlighting. */
type Mark = LineSpan & { readonly class: string };

interface Props {
  readonly lines: readonly string[];
  readonly original: string;
  readonly language: 'ts' | 'yaml';
  readonly colors: TokensByLine;
  /** The numbers of the lines that have errors, counted from 1. */
  readonly wrong: readonly number[];
  readonly marks: readonly Mark[];
  /**
   * The lines that are visible on screen. The others are folded, and only appear when the page is printed.
   */
  readonly inView: LineRange;
}

export function CodeLines({
  lines,
  original,
  language,
  colors,
  wrong,
  marks,
  inView: [first, last],
}: Props): VNode {
  const bookLines = original.split('\n');
  const drawn = lines.map((text, index) => (
    <Fragment key={index}>
      {index >= first && '\n'}
      <Line
        text={text}
        colors={colors}
        originalLine={bookLines[index] ?? ''}
        isChanged={!bookLines.includes(text)}
        isYaml={language === 'yaml'}
        marks={marks.filter(({ line }) => line === index + 1)}
        isWrong={wrong.includes(index + 1)}
      />
      {index < first - 1 && '\n'}
    </Fragment>
  ));
  return (
    <pre
      class="astro-code"
      data-language={language}
      translate={false}
      style={{ counterReset: `line ${first - 1}` }}
    >
      <code>
        {first > 1 && <span class="rest">{drawn.slice(0, first - 1)}</span>}
        {drawn.slice(first - 1, last)}
        {last < lines.length && <span class="rest">{drawn.slice(last)}</span>}
      </code>
    </pre>
  );
}

/** Matches a key that isn't in a comment or after a quote. */
const YAML_KEY = /(?<=^[^#'"]*)[\w./-]+(?=:(?: |$))/g;

interface LineProps {
  readonly text: string;
  readonly colors: TokensByLine;
  /** The line with the same number in the original program. */
  readonly originalLine: string;
  /** Whether the original program lacks this line. */
  readonly isChanged: boolean;
  readonly isYaml: boolean;
  readonly marks: readonly Mark[];
  readonly isWrong: boolean;
}

/**
 * Draws one line. It's memoized, because a slider rewrites one line many times a second while the others stay
 * the same.
 */
function Line({ text, colors, originalLine, isChanged, isYaml, marks, isWrong }: LineProps): VNode {
  return useMemo(() => {
    let tokens = colors.get(text);
    const classes = [lineClasses(text), isChanged && 'own', isWrong && 'wrong'];
    if (!tokens) {
      const { from, to, insert } = smallestEdit(originalLine, text);
      tokens = spliceTokens(colors.get(originalLine) ?? [{ text: originalLine }], from, to, { text: insert });
      // The splice may leave a key without its color, or with only a part of it.
      for (const { 0: key, index } of isYaml ? text.matchAll(YAML_KEY) : [])
        tokens = spliceTokens(tokens, index, index + key.length, { text: key, class: 'hl-key' });
    }
    for (const { from, to, class: name } of marks) {
      tokens = spliceTokens(tokens, from, to, { text: text.slice(from, to), class: name });
    }
    return (
      <span class={classes.filter(Boolean).join(' ')}>
        <CodeText line={tokens} />
      </span>
    );
  }, [text, originalLine, isChanged, JSON.stringify(marks), isWrong]);
}

/** Returns a line's tokens with the text between `from` and `to` replaced by `middle`. */
function spliceTokens(tokens: readonly Token[], from: number, to: number, middle: Token): Token[] {
  const part = (start: number, end: number): Token[] => {
    let offset = 0;
    return tokens.map((token) => {
      const text = token.text.slice(Math.max(0, start - offset), Math.max(0, end - offset));
      offset += token.text.length;
      return { ...token, text };
    });
  };
  return [...part(0, from), middle, ...part(to, Number.POSITIVE_INFINITY)].filter(({ text }) => text !== '');
}
