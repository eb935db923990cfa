/** What a class can work on. The build writes the book's part into `class/contents.json`. */
import type { Choice } from './lesson.ts';
import type { ClassCard } from './shared-code.ts';

export interface Contents {
  readonly steps: readonly ClassStep[];
  readonly exercises: readonly ClassExercise[];
  readonly goals: readonly ClassExercise[];
  /** A chapter's questions belong to its last step. */
  readonly questions: readonly ClassExercise[];
  readonly mysteries: readonly ClassMystery[];
  readonly cards: readonly ClassCard[];
}

export interface ClassStep {
  readonly number: number;
  readonly title: string;
  /** The title of its chapter. */
  readonly chapter: string;
}

export interface ClassExercise {
  /** The name under which results are saved. */
  readonly cell: string;
  readonly title: string;
  /** 0 for a task of "Build your own". */
  readonly step: number;
}

export interface ClassMystery {
  readonly id: string;
  readonly title: string;
  readonly difficulty: string;
}

/** Everything that the class view shows besides the results. */
export interface Plan extends Contents {
  readonly choice: Choice;
  /** The instructor's own mysteries, including hidden ones. */
  readonly own: readonly ClassMystery[];
  /** What's wrong in the instructor's folder: `mysteries/NAME.yaml:LINE:COLUMN: message`. */
  readonly problems: readonly string[];
}
