/** A workbench as it opens: its program, and what that program does during the build. */
import { join } from 'node:path';
import type { CloseUp } from '../../browser/pictures/close-ups/close-up.ts';
import { loadCloseUpOf } from '../../browser/pictures/close-ups/load-close-up.ts';
import { type Scene, sceneOf } from '../../browser/pictures/close-ups/scene.ts';
import { type CellSource, fileNameOf } from '../../browser/widgets/cell/source.ts';
import { adviceForRun } from '../../explain/admission/advice.ts';
import { type Workbench, workbenchKey } from '../../explain/workbenches.ts';
import { splitFiles } from '../../runtime/card-text.ts';
import { typesInText } from '../../runtime/link/types-in-text.ts';
import type { Output } from '../../runtime/protocol.ts';
import { prerender } from '../prerender/prerender.ts';
import { readCardText } from './card-files.ts';
import { startersOf } from './starters.ts';

export interface StillWorkbench {
  readonly source: CellSource;
  readonly closeUp: CloseUp;
  readonly scene: Scene;
  readonly outputs: readonly Output[];
  readonly advice: string | undefined;
}

/** What's in view at first: a YAML file, or the program from its first comment to the line before `until`. */
const openings: Readonly<Record<Workbench['name'], { tab?: string; until?: RegExp; rest?: string }>> = {
  filter: { until: /\n\n\/\/ Each scheduler/, rest: 'the scheduler and the 30 days' },
  score: { until: /\n\n\/\/ Each scheduler/, rest: 'the scheduler and the 30 days' },
  mutate: { until: /\nconst cluster/, rest: 'the cluster and the requests' },
  validate: { tab: 'policy.yaml' },
};

export async function stillWorkbench(workbench: Workbench): Promise<StillWorkbench> {
  const key = workbenchKey(workbench);
  const closeUp = await loadCloseUpOf(key);
  if (!closeUp) throw new Error(`There's no close-up in src/browser/pictures/close-ups/${key}x`);
  const original = readCardText(key);
  const { first: program } = splitFiles(original);
  const { tab, until, rest } = openings[workbench.name];
  const lineOf = (pattern: RegExp): number => {
    if (!pattern.test(program))
      throw new Error(`The workbench folds ${key} at ${pattern}, which isn't in it.`);
    return program.slice(0, program.search(pattern)).split('\n').length;
  };
  const { outputs, trace, untraced } = await prerender(join('content/cells', key));
  return {
    source: {
      key,
      original,
      tab,
      types: { [fileNameOf(key)]: typesInText(program) },
      starters: startersOf(key),
      lines: until && [lineOf(/^\/\//m), lineOf(until)],
      rest,
    },
    closeUp,
    scene: sceneOf(closeUp, { events: trace, untraced }),
    outputs,
    advice: adviceForRun({ events: trace, untraced }),
  };
}
