/** Which of a card's files a participant sends. The instructor has their own copy of those that stay behind. */

import { isYaml, joinFiles, splitFiles } from '../../runtime/card-text.ts';
import { whyTooLong } from '../protocol/shared-code.ts';
import { CONTEST_CELL, CONTEST_CLUSTER, withClusterInView } from './contest.ts';

export interface SentFiles {
  readonly text: string;
  /** The YAML files that had to stay behind, such as the export of a cluster that was handed out. */
  readonly tooLarge: readonly string[];
}

export function filesToSend(cell: string, text: string): SentFiles {
  const { first, others } = splitFiles(cell === CONTEST_CELL ? withClusterInView(text, 0) : text);
  // The contest only ever uses the instructor's clusters.
  let files = Object.entries(others).filter(([name]) => cell !== CONTEST_CELL || name !== CONTEST_CLUSTER);
  const joined = (): string => joinFiles({ first, others: Object.fromEntries(files) });
  const tooLarge: string[] = [];
  for (const [largest] of files
    .filter(([name]) => isYaml(name))
    .sort(([, a], [, b]) => b.length - a.length)) {
    if (!whyTooLong('submissions', joined())) break;
    files = files.filter(([name]) => name !== largest);
    tooLarge.push(largest);
  }
  return { text: joined(), tooLarge };
}

/** A submission with the instructor's copy of each YAML file that it lacks. */
export function withOwnFiles(sent: string, own: string): string {
  const { first, others } = splitFiles(sent);
  const code = Object.entries(others).filter(([name]) => !isYaml(name));
  const yaml = Object.entries(splitFiles(own).others).filter(([name]) => isYaml(name));
  return joinFiles({ first, others: { ...Object.fromEntries([...code, ...yaml]), ...others } });
}
