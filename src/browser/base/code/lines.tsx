/** Draws lines in a `<pre>` with a hanging indent, so that a wrapped line stays indented. */
import { type ComponentChildren, Fragment, type VNode } from 'preact';
import { indentClass } from './indentation.ts';

export interface IndentedLine {
  /** The text that decides the indent. In a diff, write a space for the plus or minus sign. */
  readonly text: string;
  /** What to draw, if it's not just the text. */
  readonly drawn?: ComponentChildren;
}

export function Lines({ lines }: { readonly lines: readonly IndentedLine[] }): VNode {
  return (
    <>
      {lines.map(({ text, drawn = text }, index) => {
        const indent = indentClass(text);
        return (
          <Fragment key={index}>
            {index > 0 && '\n'}
            {indent ? <span class={`indented ${indent}`}>{drawn}</span> : drawn}
          </Fragment>
        );
      })}
    </>
  );
}

export const IndentedText = ({ text }: { readonly text: string }): VNode => (
  <Lines lines={text.split('\n').map((line) => ({ text: line }))} />
);
