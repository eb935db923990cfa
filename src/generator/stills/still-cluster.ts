/**
 * Builds the initial state of the "Your cluster" page: its card and the log of its first command. Also reads
 * the challenges' solutions.
 */
import type { ChallengeId } from '../../../content/cells/small/challenges/texts.ts';
import { bookCluster } from '../../browser/pages/small/book-cluster.ts';
import { tabsIn } from '../../browser/pages/small/cluster-text.ts';
import { CLUSTER_DRIVER } from '../../browser/pages/small/programs.ts';
import { buildCardProgram, type CellSource, fileNameOf } from '../../browser/widgets/cell/source.ts';
import { COMMANDS_FILE } from '../../browser/widgets/cluster/commands-text.ts';
import { readLogOrError } from '../../browser/widgets/cluster/log-or-error.ts';
import type { StoreLog } from '../../compact/driver/store-log.ts';
import { YOUR_CLUSTER } from '../../explain/course.ts';
import { withoutImportFolder } from '../../runtime/scan-code.ts';
import { prerender } from '../programs/prerender.ts';
import { readProgramFile } from '../programs/program-file.ts';
import { readSupportingFiles } from '../programs/small.ts';

export async function prerenderCluster(): Promise<{ source: CellSource; log: StoreLog }> {
  const { key, firstFile } = YOUR_CLUSTER;
  const [path, tabs] = [`content/cells/${firstFile}`, tabsIn(bookCluster)];
  const beside = Object.entries(readSupportingFiles(path, CLUSTER_DRIVER)).filter(
    ([file]) => !(fileNameOf(file) in tabs),
  );
  const card: CellSource = {
    key,
    firstFile,
    hiddenFile: COMMANDS_FILE,
    tab: 'schedule.ts',
    original: bookCluster,
    driver: CLUSTER_DRIVER,
    beside: Object.fromEntries(beside),
  };
  const program = buildCardProgram(card, bookCluster);
  const { log } = readLogOrError({ outputs: (await prerender(path, { program })).outputs });
  if (!log) throw new Error(`${CLUSTER_DRIVER} shows no log.`);
  return { source: card, log };
}

/** Reads a challenge's solution, with its import paths adjusted for the editor. */
export const challengeSolution = (id: ChallengeId): string =>
  withoutImportFolder(
    readProgramFile(`content/cells/small/challenges/${id}/solution.ts`),
    '../../',
  ).trimEnd();
