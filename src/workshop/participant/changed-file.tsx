/** Shows a file with its added and removed lines marked. */
import './changed-file.css';
import type { VNode } from 'preact';
import { lineDiff } from '../../explain/line-diff.ts';
import { isYaml } from '../../runtime/card-text.ts';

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
  // Ignore changes of indentation, except in YAML, where they matter.
  const unindent = (code: string): string => (isYaml(name) ? code : code.replace(/^[ \t]+/gm, ''));
  const lines = lineDiff(unindent(before), unindent(after));
  const [oldLines, newLines] = [before.split('\n'), after.split('\n')];
  const isShown = (at: number): boolean =>
    !isFolded ||
    lines
      .slice(Math.max(0, at - CONTEXT_LINES), at + CONTEXT_LINES + 1)
      .some(({ change }) => change !== 'same');
  let [oldNumber, number] = [0, 0];
  return (
    <figure class="changed-file">
      <figcaption>{name}</figcaption>
      <pre tabIndex={0} translate={false}>
        {lines.map(({ change }, at) => {
          const Line = TAGS[change];
          if (change !== 'removed') number++;
          if (change !== 'added') oldNumber++;
          if (!isShown(at)) return at > 0 && isShown(at - 1) && <span key={at}>…</span>;
          return (
            <Line key={at} data-line={change === 'removed' ? '' : number}>
              {`${change === 'removed' ? oldLines[oldNumber - 1] : newLines[number - 1]}\n`}
            </Line>
          );
        })}
      </pre>
    </figure>
  );
}
