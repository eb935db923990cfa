/** The exercises of the book's steps in order. */

import { cellsIn } from './mdx/mdx-cells.ts';
import type { Chapter } from './outline.ts';

export interface PlacedExercise {
  /** The exercise's path, relative to content/cells. */
  readonly cell: string;
  readonly title: string;
  readonly step: number;
}

export const exercisesOf = ({ steps }: Pick<Chapter, 'steps'>): PlacedExercise[] =>
  steps.flatMap(({ number, text }) =>
    cellsIn(text).flatMap(({ file, exercise }) =>
      exercise === undefined ? [] : [{ cell: file, title: exercise, step: number }],
    ),
  );
