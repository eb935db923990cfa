/** A program's text while no editor is open. The book's lines have their colors, and the reader's are marked. */
import { Fragment, type VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { CodeText, type Token } from '../../base/code/code-text.tsx';
import { lineClasses } from '../../base/code/indentation.ts';
import type { LineRange, Span } from '../editor/editor.ts';
import { smallestEdit } from '../editor/smallest-edit.ts';

/** The tokens of each known line, by its text. */
export type Colors = ReadonlyMap<string, readonly Token[]>;

/** Reads the colors back from the code that the build has drawn. */
export function colorsIn(code: Element): Colors {
  const tokenOf = (node: Node): Token => ({
    text: node.textContent ?? '',
    class: (node as Element).className,
  });
  return new Map(
    [...code.querySelectorAll('.line')].map((line) => [line.textContent, [...line.childNodes].map(tokenOf)]),
  );
}

/** A part of a line that's drawn with this class, in place of its colors. */
type Mark = Span & { readonly class: string };

interface Props {
  readonly lines: readonly string[];
  readonly original: string;
  readonly language: 'ts' | 'yaml';
  readonly colors: Colors;
  /** The numbers of the lines that have errors, counted from 1. */
  readonly wrong: readonly number[];
  readonly marks: readonly Mark[];
  /** The other lines are only printed. */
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
        was={bookLines[index] ?? ''}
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

interface LineProps {
  readonly text: string;
  readonly colors: Colors;
  /** The book's line in this place. */
  readonly was: string;
  readonly marks: readonly Mark[];
  readonly isWrong: boolean;
}

/** A slider changes one line many times a second, so the others aren't drawn again. */
function Line({ text, colors, was, marks, isWrong }: LineProps): VNode {
  return useMemo(() => {
    let tokens = colors.get(text);
    const classes = [lineClasses(text), !tokens && 'own', isWrong && 'wrong'];
    if (!tokens) {
      const { from, to, insert } = smallestEdit(was, text);
      tokens = spliced(colors.get(was) ?? [{ text: was }], from, to, { text: insert });
    }
    for (const { from, to, class: name } of marks) {
      tokens = spliced(tokens, from, to, { text: text.slice(from, to), class: name });
    }
    return (
      <span class={classes.filter(Boolean).join(' ')}>
        <CodeText line={tokens} />
      </span>
    );
  }, [text, was, JSON.stringify(marks), isWrong]);
}

/** A line's tokens, with one token in the place of the text between two offsets. */
function spliced(tokens: readonly Token[], from: number, to: number, middle: Token): Token[] {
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
