/** The texts of the workshop contest's second and third cluster. The first one is the workbench's cluster.yaml. */
import { CONTEST_CELL, contestClusters } from '../../workshop/participant/contest.ts';
import { readCardText } from './card-files.ts';
import { readText } from './read-text.ts';
import { finaleAnswer, scoreAnswers } from './scheduler-answers.ts';

export const otherClusters = (): string[] =>
  contestClusters.slice(1).map(({ file }) => readText(`content/workshop/contest/${file}`).trimEnd());

/** The attributes of an element that ranks plugins (follow-key.ts reads them). */
export const contestData = (): Record<string, string> => ({
  'data-contest': readCardText(CONTEST_CELL),
  'data-others': JSON.stringify(otherClusters()),
  'data-solutions': JSON.stringify([finaleAnswer, ...scoreAnswers]),
});
