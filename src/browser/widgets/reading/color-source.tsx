/** Highlights a file of the engine's source. Doing that in the build would take too long for so many files. */
import { Fragment, render } from 'preact';
import { CodeText } from '../../base/code/code-text.tsx';
import { lineClasses } from '../../base/code/indentation.ts';
import { tokensOf } from '../editor/highlight.ts';

/** Replaces the plain text in a file's `<code>` element with colored lines, unless it already has them. */
export function colorSource(file: Element): void {
  const code = file.querySelector('pre > code');
  if (!code || code.childElementCount > 0) return;
  const lines = tokensOf(code.textContent).map((tokens, index) => (
    <Fragment key={index}>
      <span class={lineClasses(tokens.map(({ text }) => text).join(''))}>
        <CodeText line={tokens} />
      </span>
      {'\n'}
    </Fragment>
  ));
  code.replaceChildren();
  render(lines, code);
}
