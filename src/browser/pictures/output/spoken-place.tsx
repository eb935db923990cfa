import type { VNode } from 'preact';

/**
 * Repeats an error's place for screen readers. When Orca reads an alert, it skips the button that has the line
 * number, and the ordinary spaces around this text.
 */
export const SpokenPlace = ({ file, line }: { file: string | undefined; line: number }): VNode => (
  <span class="visually-hidden">{`\u00a0${file ? `${file}, ` : ''}line ${line}:\u00a0`}</span>
);
