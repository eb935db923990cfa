/** An object's YAML, with the author next to each group of lines. */
import type { ComponentChildren } from 'preact';
import type { Tone } from '../shapes/tone.ts';

export interface AuthoredLine {
  readonly text: string;
  readonly author: string;
  readonly tone: Tone;
  /** Whether to highlight the line. */
  readonly isNew: boolean;
}

interface Props {
  readonly lines: readonly AuthoredLine[];
  /** The ID of the element that names the list. */
  readonly labelId: string;
}

export const AuthoredLines = ({ lines, labelId }: Props): ComponentChildren => (
  <ol class="authored-lines" tabIndex={0} aria-labelledby={labelId}>
    {lines.map(({ text, author, tone, isNew }, index) => (
      <li key={index} data-tone={tone} data-new={isNew ? '' : undefined}>
        <code>{text}</code>
        {author !== lines[index - 1]?.author && <span>{author}</span>}
      </li>
    ))}
  </ol>
);
