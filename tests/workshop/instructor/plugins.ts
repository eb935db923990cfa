/** Sample submissions for the workshop's scheduler contest. Each is the whole text of the contest's card. */

import { readWorkshopHints } from '../../../src/generator/content/task-hints.ts';
import { contestAnswer, scoreAnswers } from '../../../src/generator/content/workshop/scheduler-answers.ts';
import { readCardText } from '../../../src/generator/programs/card-files.ts';
import { withFile } from '../../../src/runtime/card-text.ts';
import { CONTEST_CELL } from '../../../src/workshop/participant/contest.ts';
import { pasteHint } from '../paste-hint.ts';

export const original = readCardText(CONTEST_CELL);

/**
 * The book's answers. `booksAnswer` and `namesNodes` meet step 14's goal on every busy day, using the same
 * nodes. `readsPrices` is the contest's solution.
 */
export const [booksAnswer = '', namesNodes = '', readsPrices = ''] = [...scoreAnswers, contestAnswer].map(
  (answer) => withFile(original, 'plugin.ts', answer),
);

export const withScoreBody = (body: string): string =>
  original.replace('return node.name === favorite ? 100 : 0;', body);

/** A plugin that recognizes each contest cluster by its size, and hard-codes good nodes for it. */
export const listsNames =
  withScoreBody(`const lists: Record<number, number[]> = { 6: [1, 3, 4, 5], 7: [1, 2, 6, 7], 8: [2, 3, 7, 8] };
  const list = lists[state.handle.nodes().length];
  return list?.some((number) => node.name === 'node-' + number) ? 100 : 0;`);

const pasteHints = (count: number): string =>
  readWorkshopHints('contest')
    .slice(0, count)
    .reduce((text, hint) => pasteHint(text, 'plugin.ts', hint), original);
const withHighWeight = (text: string): string => text.replace('weight = 3;', 'weight = 100;');

/** The plugin after each of the agenda's hints. */
export const followHints = [
  pasteHints(1),
  pasteHints(2),
  withHighWeight(pasteHints(2)),
  withHighWeight(
    withScoreBody(`const price = Number(node.labels['price'] ?? 1);
  const cpus = node.allocatable.milliCpu / 1000;
  let points = node.pods.length > 0 ? 70 : Math.max(0, Math.round(50 - 20 * price / cpus));
  const zone = (each: NodeInfo) => each.labels['topology.kubernetes.io/zone'];
  const app = (each: ReadonlyPod) => each.metadata.labels?.['app'];
  const zones = new Set(state.handle.nodes().filter((each) => each.pods.some((other) => app(other) === app(pod))).map(zone));
  if (zones.size === 1 && !zones.has(zone(node))) points += 30;
  return points;`),
  ),
];
