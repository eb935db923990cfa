/** Shows a YAML diff of two versions of an object: the changed lines, with their parent keys. */
import type { VNode } from 'preact';
import { lineDiff } from '../../../explain/line-diff.ts';
import { toYaml } from '../../../explain/object-text.ts';
import type { IndentedLine } from '../../base/code/lines.tsx';
import { FoldedLines } from './folded.tsx';

type DiffLine = ReturnType<typeof lineDiff>[number];

interface ObjectDiffProps {
  readonly before: unknown;
  readonly after: unknown;
  /** Whether to show the unchanged lines too. */
  readonly isWhole?: boolean;
}

export function ObjectDiff({ before, after, isWhole = false }: ObjectDiffProps): VNode {
  const diff = lineDiff(toYaml(before), toYaml(after));
  const shown = isWhole ? diff.map(() => true) : changesAndTheirKeys(diff);
  if (!shown.includes(true)) return <p class="caption">There’s no difference.</p>;
  const lines = diff.flatMap((line, index): IndentedLine[] => {
    if (!shown[index]) return [];
    const followsGap = index > 0 && !shown[index - 1];
    return followsGap
      ? [{ text: '', drawn: <span class="gap">⋯</span> }, toMarkedLine(line)]
      : [toMarkedLine(line)];
  });
  return <FoldedLines class="yaml diff" lines={lines} />;
}

function toMarkedLine({ change, text }: DiffLine): IndentedLine {
  if (change === 'same') return { text: `  ${text}` };
  return { text: `  ${text}`, drawn: change === 'added' ? <ins>+ {text}</ins> : <del>- {text}</del> };
}

/** Says for each line whether it changed, or is a key that contains a change. */
function changesAndTheirKeys(lines: readonly DiffLine[]): boolean[] {
  const shown = lines.map(({ change }) => change !== 'same');
  for (const [index, { change, text }] of lines.entries()) {
    if (change === 'same') continue;
    let depth = depthOf(text);
    for (let above = index - 1; above >= 0 && depth > 0; above--) {
      const depthAbove = depthOf(lines[above]?.text ?? '');
      if (depthAbove >= depth) continue;
      depth = depthAbove;
      shown[above] = true;
    }
  }
  return shown;
}

/** Returns a YAML line's nesting depth. List items rank deeper than their key, despite equal indentation. */
function depthOf(line: string): number {
  const text = line.trimStart();
  return 2 * (line.length - text.length) + (text.startsWith('- ') ? 1 : 0);
}
