/** Stops a rehearsal early to save time, because its last event (a node's loss) simulates many minutes. */
import { rehearse } from '../../../../src/extras/rehearsal/core/rehearse.ts';
import {
  defaultSetup,
  type EventName,
  type RehearsalReport,
} from '../../../../src/extras/rehearsal/core/report.ts';

type Condition = (report: RehearsalReport) => boolean;

/** Resolves with the first report that meets the condition, or else with the final one. */
export async function rehearseUntil(
  isEnough: Condition,
  text: string,
  { setup = defaultSetup, isQuick = true } = {},
): Promise<RehearsalReport> {
  let enough: RehearsalReport | undefined;
  const onProgress = (report: RehearsalReport): void => {
    if (!isEnough(report)) return;
    enough = report;
    throw new Error('The test has seen enough.');
  };
  try {
    return await rehearse(text, setup, { isQuick, onProgress });
  } catch (error) {
    if (enough) return enough;
    throw error;
  }
}

export const hasPlayed =
  (last: EventName): Condition =>
  ({ workloads }) =>
    workloads.every(({ results }) => results.some(({ event }) => event === last));

/** Rehearses until the most urgent finding has a suggested fix, and skips the search for other fixes. */
export const rehearseUntilFix = (text: string): Promise<RehearsalReport> =>
  rehearseUntil(({ workloads }) => workloads[0]?.findings[0]?.fix !== undefined, text, { isQuick: false });
