/** Prepares one file of a workshop task's solution for the slides, which highlight its changed lines. */
import { lineDiff } from '../../../explain/object-text.ts';
import type { AnswerFile } from '../../../workshop/agenda/catalog.ts';

/** The line that stands for the omitted parts of an answer. */
export const OMISSION = '// …';

/** Diffs `code` against the file's starting code, `original`. In a new file, all lines count as changed. */
export function buildAnswerFile(file: string, code: string, original = ''): AnswerFile {
  const changedLines = lineDiff(original, code)
    .filter(({ change }) => change !== 'removed')
    .flatMap(({ change, text }, index) =>
      change === 'added' && text !== '' && text !== OMISSION ? index : [],
    );
  return { file, code, changedLines };
}
