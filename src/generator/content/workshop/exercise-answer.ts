/** The code of an exercise's answer, for the solutions page and the projector. */
import { answerFile } from '../../programs/card-files.ts';
import { readProgramFile } from '../../programs/program-file.ts';
import { isSmallPart, readPartVariant } from '../../programs/small.ts';

/** @param file the exercise's path, relative to content/cells */
export function readExerciseAnswer(
  file: string,
  which: 'solution' | 'other-solution',
): { code: string; language: 'ts' | 'yaml' } {
  const path = answerFile(file, which);
  const part = `content/cells/${file}`;
  if (isSmallPart(part) && which !== 'solution')
    return { code: readPartVariant(part, which), language: 'ts' };
  return {
    code: readProgramFile(`content/cells/${path}`).trimEnd(),
    language: path.endsWith('.yaml') ? 'yaml' : 'ts',
  };
}
