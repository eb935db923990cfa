/** Lists the exercises, challenges and cards of the course, for the instructor's class view. */
import { basename } from 'node:path';
import { challenges } from '../../../../content/cells/small/challenges/texts.ts';
import { COURSE, challengeKey, courseExercises, YOUR_CLUSTER } from '../../../explain/course.ts';
import type { ClassContents } from '../../../workshop/protocol/contents.ts';
import { contentIndex } from '../content-index.ts';

const PLACE = { step: 0, group: 'The sequel' };

export function courseInClass(): Pick<ClassContents, 'exercises' | 'goals' | 'cards'> {
  const placed = [...contentIndex().cells.values()].filter(({ path }) => path.startsWith(`${COURSE}/`));
  return {
    exercises: courseExercises.map((cell) => ({ cell, title: `Write ${basename(cell)}`, ...PLACE })),
    goals: challenges.map(({ id, title }) => ({ cell: challengeKey(id), title, ...PLACE })),
    cards: [
      ...placed.map(({ file, path }) => ({
        cell: file,
        title: `The sequel: ${basename(file)}`,
        path,
        ...(courseExercises.includes(file) && { task: file }),
      })),
      { cell: YOUR_CLUSTER.key, title: `The sequel: ${YOUR_CLUSTER.title}`, path: YOUR_CLUSTER.path },
    ],
  };
}
