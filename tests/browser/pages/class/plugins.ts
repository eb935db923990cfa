/** Step 14's card, as participants might send it. */
import { CONTEST_CELL } from '../../../../src/browser/widgets/class/contest.ts';
import { readCardText } from '../../../../src/build/book/card-files.ts';
import { finaleAnswer, PLUGIN_FUNCTION, scoreAnswers } from '../../../../src/build/book/scheduler-answers.ts';

export const original = readCardText(CONTEST_CELL);

/** The first two meet step 14's goal on every day, with the same nodes. */
export const [booksAnswer = '', namesNodes = '', readsPrices = ''] = [...scoreAnswers, finaleAnswer].map(
  (answer) => original.replace(PLUGIN_FUNCTION, answer),
);

export const scoring = (body: string): string =>
  original.replace(PLUGIN_FUNCTION, `function score(pod: ReadonlyPod, node: NodeInfo) {\n  ${body}\n}`);
