/** Picks which of a card's files a participant submits. The instructor uses their own copies of the rest. */

import { isYaml, joinFiles, splitFiles } from '../../runtime/card-text.ts';
import { checkTextSize } from '../protocol/shared-code.ts';
import { CONTEST_CELL, CONTEST_CLUSTER, withClusterInView } from './contest.ts';

export interface SentFiles {
  readonly text: string;
  /** The names of the YAML files that were left out to fit the size limit, such as a large cluster export. */
  readonly tooLarge: readonly string[];
}

/** @param unusedFiles the files that the card doesn't show, such as those of later chapters */
export function selectFilesToSend(
  cell: string,
  text: string,
  unusedFiles: readonly string[] = [],
): SentFiles {
  const { first, others } = splitFiles(cell === CONTEST_CELL ? withClusterInView(text, 0) : text);
  // Leave out cluster.yaml for the contest, which always uses the instructor's clusters.
  const leftOut = cell === CONTEST_CELL ? [CONTEST_CLUSTER] : unusedFiles;
  let files = Object.entries(others).filter(([name]) => !leftOut.includes(name));
  const joined = (): string => joinFiles({ first, others: Object.fromEntries(files) });
  const tooLarge: string[] = [];
  for (const [largest] of files
    .filter(([name]) => isYaml(name))
    .sort(([, a], [, b]) => b.length - a.length)) {
    if (!checkTextSize('submissions', joined())) break;
    files = files.filter(([name]) => name !== largest);
    tooLarge.push(largest);
  }
  return { text: joined(), tooLarge };
}

/** Completes a submission with the instructor's copy of each YAML file that it lacks. */
export function addMissingYamlFiles(submittedText: string, instructorText: string): string {
  const { first, others } = splitFiles(submittedText);
  const code = Object.entries(others).filter(([name]) => !isYaml(name));
  const yaml = Object.entries(splitFiles(instructorText).others).filter(([name]) => isYaml(name));
  return joinFiles({ first, others: { ...Object.fromEntries([...code, ...yaml]), ...others } });
}
