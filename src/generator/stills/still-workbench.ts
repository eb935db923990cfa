/** Builds a workbench's initial state: its program, and the result of running it at build time. */
import { join } from 'node:path';
import { withReport } from '../../browser/pages/workbench/days/with-report.ts';
import type { CloseUp } from '../../browser/pictures/close-ups/close-up.ts';
import { loadCloseUpOf } from '../../browser/pictures/close-ups/load-close-up.ts';
import { buildScene, type Scene } from '../../browser/pictures/close-ups/scene.ts';
import type { CellSource } from '../../browser/widgets/cell/source.ts';
import { type Workbench, workbenchKey } from '../../explain/workbenches.ts';
import { parseCard } from '../../runtime/parse-card.ts';
import type { Output } from '../../runtime/protocol.ts';
import { readCardText } from '../programs/card-files.ts';
import { prerender } from '../programs/prerender.ts';
import { startersOf } from '../programs/starters.ts';

export interface StillWorkbench {
  readonly source: CellSource;
  readonly closeUp: CloseUp;
  readonly scene: Scene;
  readonly outputs: readonly Output[];
}

/** The file that each workbench opens on. */
const tabs: Readonly<Record<Workbench['name'], string>> = {
  filter: 'plugin.ts',
  score: 'plugin.ts',
  mutate: 'webhook.ts',
  validate: 'policy.yaml',
};

export async function prerenderWorkbench(workbench: Workbench): Promise<StillWorkbench> {
  const key = workbenchKey(workbench);
  const closeUp = await loadCloseUpOf(key);
  if (!closeUp) throw new Error(`There's no close-up in src/browser/pictures/close-ups/${key}x`);
  const original = readCardText(key);
  const { outputs, trace, untraced } = await prerender(join('content/cells', key));
  return {
    source: {
      key,
      original,
      filesInUse: parseCard(original).used,
      hidesUnreadYaml: true,
      tab: tabs[workbench.name],
      starters: startersOf(key),
    },
    closeUp,
    scene: buildScene(withReport(closeUp), { events: trace, untraced }),
    outputs,
  };
}
