/** Highlights the code on a page of the engine's source. Doing that in the build would take too long for so many files. */
import { render } from 'preact';
import { CodeText } from '../../base/code/code-text.tsx';
import { tokensOf } from '../editor/highlight.ts';

/** Adds syntax colors to a `<code>` element, which has one `<span class="line">` of plain text per line. */
export function colorSource(code: Element): void {
  const tokens = tokensOf(code.textContent);
  for (const [index, line] of [...code.children].entries()) {
    line.replaceChildren();
    render(<CodeText line={tokens[index] ?? []} />, line);
  }
}
