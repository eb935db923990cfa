/** Draws text in which backticks mark code. The text is untrusted, so it's never parsed as HTML. */
import type { ComponentChildren } from 'preact';
import { CodeText } from './code-text.tsx';

/** Curls apostrophes. Quotes around code, as in `'./loop.ts'`, stay straight, so that the reader can copy the code. */
const withApostrophes = (text: string): string =>
  text.replace(/((?<!\w)'[^']*'(?!\w))|'/g, (_, quoted?: string) => quoted ?? '’');

interface Props {
  readonly of: string;
  /** Draws a piece of the text that isn't code. */
  readonly renderText?: (text: string) => ComponentChildren;
}

export const TextWithCode = ({ of, renderText = (text) => text }: Props): ComponentChildren =>
  of.split(/`([^`]*)`/).map((part, index) =>
    index % 2 === 0 ? (
      renderText(withApostrophes(part))
    ) : (
      <code key={index}>
        <CodeText line={part} />
      </code>
    ),
  );
