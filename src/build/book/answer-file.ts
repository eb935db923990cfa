/** Builds a file of a task's answer, with the lines that a slide marks as changed. */
import { lineDiff } from '../../explain/object-text.ts';
import type { AnswerFile } from '../../workshop/agenda/catalog.ts';

/** The line that stands for the omitted parts of an answer. */
export const OMISSION = '// …';

/** @param original the file's starting code. If the file is new, all of its lines count as changed. */
export function buildAnswerFile(file: string, code: string, original = ''): AnswerFile {
  const changedLines = lineDiff(original, code)
    .filter(({ change }) => change !== 'removed')
    .flatMap(({ change, text }, index) =>
      change === 'added' && text !== '' && text !== OMISSION ? index : [],
    );
  return { file, code, changedLines };
}
