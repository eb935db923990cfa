/** The contest's card, as participants might send it. */
import { LESSON_CELL } from '../../../../src/browser/widgets/class/contest.ts';
import { readCardText } from '../../../../src/build/book/card-files.ts';
import { finaleAnswer, PLUGIN_FUNCTION, scoreAnswers } from '../../../../src/build/book/scheduler-answers.ts';

export const original = readCardText(LESSON_CELL).replace('await onePod()', 'await busyDay()');

/** The first two meet step 14's goal on every day, with the same nodes. */
export const [booksAnswer = '', namesNodes = '', readsPrices = ''] = [...scoreAnswers, finaleAnswer].map(
  (answer) => original.replace(PLUGIN_FUNCTION, answer),
);

export const scoring = (body: string): string =>
  original.replace(PLUGIN_FUNCTION, `function score(pod: ReadonlyPod, node: NodeInfo) {\n  ${body}\n}`);

/** It tells the three clusters apart, and has a list of good nodes for each. */
export const listsNames =
  scoring(`const lists: Record<number, number[]> = { 6: [1, 3, 4, 5], 7: [1, 2, 6, 7], 8: [2, 3, 7, 8] };
  const list = lists[allNodes().length];
  return list?.some((number) => node.name === 'node-' + number) ? 100 : 0;`);
