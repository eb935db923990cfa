/** Each chapter's warm-up, as edits of its file. The anchors are short, so that they survive other edits. */
import type { ChapterFile } from './chapters.ts';
import type { Edit } from './files.ts';

const insertBefore = (anchor: string, lines: string): Edit => [anchor, lines + anchor];

export const warmUpEdits: Record<ChapterFile, readonly Edit[]> = {
  'run.ts': [insertBefore('\n  };', "\n    status: { phase: 'Running' },")],
  'admission.ts': [
    [
      '"`);',
      `"\`);
  if (pod.spec.containers[0].image === 'miner')
    throw new Status('Forbidden', 'no mining here');`,
    ],
  ],
  'scheduler.ts': [
    insertBefore(
      '\n  return points',
      `
  const isData = pod.metadata.labels.team === 'data';
  if (isData && node.labels.disk === 'ssd') points += 50;`,
    ),
  ],
  'sync.ts': [['and sandbox.', 'and sandbox.\n  runtime.removePod(pod);']],
  'report.ts': [
    ['startContainer(pod);', "startContainer(pod);\n  if (state === 'exited') runtime.createContainer(pod);"],
  ],
};
