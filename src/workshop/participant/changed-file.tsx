/** Shows a file with its added and removed lines marked. */
import './changed-file.css';
import type { VNode } from 'preact';
import { lineDiff } from '../../explain/object-text.ts';

/** How many unchanged lines a folded file shows above and below each change. */
const CONTEXT_LINES = 3;
const TAGS = { same: 'span', added: 'ins', removed: 'del' } as const;

interface Props {
  readonly name: string;
  readonly before: string;
  readonly after: string;
  readonly isFolded?: true;
}

export function ChangedFile({ name, before, after, isFolded }: Props): VNode {
  const lines = lineDiff(before, after);
  const isShown = (at: number): boolean =>
    !isFolded ||
    lines
      .slice(Math.max(0, at - CONTEXT_LINES), at + CONTEXT_LINES + 1)
      .some(({ change }) => change !== 'same');
  let number = 0;
  return (
    <figure class="changed-file">
      <figcaption>{name}</figcaption>
      <pre tabIndex={0} translate={false}>
        {lines.map(({ change, text }, at) => {
          const Line = TAGS[change];
          if (change !== 'removed') number++;
          if (!isShown(at)) return at > 0 && isShown(at - 1) && <span key={at}>…</span>;
          return (
            <Line key={at} data-line={change === 'removed' ? '' : number}>
              {`${text}\n`}
            </Line>
          );
        })}
      </pre>
    </figure>
  );
}
