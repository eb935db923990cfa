/**
 * Folds away the end of a long list without any script: while the `<details>` is closed, output.css hides the items
 * that have the class `rest`. A browser without `:has()` shows everything.
 */
import type { ComponentChildren, VNode } from 'preact';
import { type IndentedLine, Lines } from '../../base/code/lines.tsx';

/** How many lines or rows stay visible when a list is folded. */
export const LINES_SHOWN = 20;
/** The fewest lines that are worth folding away. */
const HIDDEN_MIN = 4;

/** Whether a list of this length gets folded. */
export const isLong = (count: number): boolean => count >= LINES_SHOWN + HIDDEN_MIN;

/** The class for an item of a list, if the item is below the fold. */
export const restClass = (index: number, count: number): 'rest' | undefined =>
  isLong(count) && index >= LINES_SHOWN ? 'rest' : undefined;

interface FoldedProps {
  readonly count: number;
  /** What the items are called, such as "rows". */
  readonly of: string;
  readonly children: ComponentChildren;
}

export function Folded({ count, of, children }: FoldedProps): VNode {
  if (!isLong(count)) return <>{children}</>;
  return (
    <div class="folded">
      {children}
      <details>
        <summary>
          <span class="more">
            Show {count - LINES_SHOWN} more {of}
          </span>
          <span class="less">Show less</span>
        </summary>
      </details>
    </div>
  );
}

export function FoldedLines(props: {
  readonly lines: readonly IndentedLine[];
  readonly class: string;
}): VNode {
  const { lines } = props;
  const shown = isLong(lines.length) ? LINES_SHOWN : lines.length;
  return (
    <Folded count={lines.length} of="lines">
      <pre class={props.class}>
        <Lines lines={lines.slice(0, shown)} />
        {shown < lines.length && (
          <span class="rest">
            {'\n'}
            <Lines lines={lines.slice(shown)} />
          </span>
        )}
      </pre>
    </Folded>
  );
}
