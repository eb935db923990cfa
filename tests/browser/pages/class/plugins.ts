/** Step 14's card, as participants might send it. */
import { CONTEST_CELL } from '../../../../src/browser/widgets/class/contest.ts';
import { readCardText } from '../../../../src/build/book/card-files.ts';
import { PLUGIN_FUNCTION, scoreAnswers } from '../../../../src/build/book/scheduler-answers.ts';

export const original = readCardText(CONTEST_CELL);

/** Both meet the goal on every day, with the same nodes. */
export const [good = '', cheap = ''] = scoreAnswers.map((answer) =>
  original.replace(PLUGIN_FUNCTION, answer),
);

export const scoring = (body: string): string =>
  original.replace(PLUGIN_FUNCTION, `function score(pod: ReadonlyPod, node: NodeInfo) {\n  ${body}\n}`);
