/**
 * Types for the steps and tasks that a class can work on. The build writes the book's into
 * `class/contents.json`.
 */
import type { CatalogTask } from '../agenda/catalog.ts';
import type { ContentChoice } from './lesson.ts';
import type { ClassCard } from './shared-code.ts';

export interface ClassContents {
  readonly steps: readonly ClassStep[];
  readonly exercises: readonly ClassExercise[];
  readonly goals: readonly ClassExercise[];
  /** The quiz questions. Each one's `step` is the last step of its chapter. */
  readonly questions: readonly ClassExercise[];
  readonly mysteries: readonly ClassMystery[];
  readonly cards: readonly ClassCard[];
}

export interface ClassStep {
  readonly number: number;
  readonly title: string;
  /** The title of the step's chapter. */
  readonly chapter: string;
}

export interface ClassExercise {
  /** The key under which the task's results are saved. */
  readonly cell: string;
  readonly title: string;
  /** The number of the task's step, or 0 if it has none. */
  readonly step: number;
  /** The chapter's number, for one of its own tasks or its guess. Their `step` is 0. */
  readonly chapter?: number;
  /** The heading above the task's results, if it's in neither a step nor a chapter. */
  readonly group?: string;
}

export interface ClassMystery {
  readonly id: string;
  readonly title: string;
  readonly difficulty: string;
}

export interface OwnMystery extends ClassMystery {
  /** The story, hints and answer, for the slides and the handout. */
  readonly task: CatalogTask;
}

/** A quiz or poll from the instructor's agenda, with the votes on it. */
export interface CustomVote {
  /** The key under which the question's votes and results are saved. */
  readonly cell: string;
  readonly title: string;
  readonly choices: readonly string[];
  /** The index of the right choice. Undefined for a poll. */
  readonly right?: number | undefined;
  /** The index of each voter's latest choice, by participant number. */
  readonly votes: Readonly<Record<number, number>>;
}

/** Everything that the class view shows besides the results. */
export interface ClassPlan extends ClassContents {
  readonly choice: ContentChoice;
  /** The instructor's own mysteries, including hidden ones. */
  readonly own: readonly OwnMystery[];
  readonly customVotes: readonly CustomVote[];
  /** The title of each task and question that the class has been given, by its key. */
  readonly assigned: Readonly<Record<string, string>>;
  /**
   * Errors and warnings for the instructor's mystery files, as `mysteries/NAME.yaml:LINE:COLUMN: message`.
   */
  readonly problems: readonly string[];
}
