/**
 * Reads the YAML of the workshop contest's second and third clusters. The first is the workbench's
 * cluster.yaml.
 */
import { CONTEST_CELL, contestClusters } from '../../../workshop/participant/contest.ts';
import { readCardText } from '../../programs/card-files.ts';
import { readText } from '../read-text.ts';
import { contestAnswer, scoreAnswers } from './scheduler-answers.ts';

export const otherClusters = (): string[] =>
  contestClusters.slice(1).map(({ file }) => readText(`content/workshop/contest/${file}`).trimEnd());

/** Returns the `data-` attributes that a page needs to rank the contest's plugins. */
export const contestData = (): Record<string, string> => ({
  'data-contest': readCardText(CONTEST_CELL),
  'data-others': JSON.stringify(otherClusters()),
  'data-solutions': JSON.stringify([contestAnswer, ...scoreAnswers]),
});
