/**
 * Types and limits for the code that the instructor and participants send each other. A `text` contains all
 * of a card's files. The server stores it and never runs it.
 */
import type { TaskVerdict } from '../../explain/exercise/task-verdict.ts';
import { PLAYGROUND } from '../../explain/playground.ts';

interface SharedCode {
  readonly id: number;
  /** The card's program, such as `steps/score.ts`. */
  readonly cell: string;
  /** When the code was sent, in milliseconds since 1970. */
  readonly at: number;
}

/** A field that doesn't apply to a handout is null. */
export interface HandoutDetails {
  /** The number of the only participant who gets the handout. */
  readonly recipient: number | null;
  /** The ID of the task whose answer from the book this is. */
  readonly answer: string | null;
  /** The key of the task that the code solves. */
  readonly solves: string | null;
}

/** Code from the instructor. A newer handout with the same card, `recipient` and `answer` replaces it. */
export interface Handout extends SharedCode, HandoutDetails {}

/** The contents of `class/programs.json`. */
export interface ClassPrograms {
  /** The text that each task's card starts with, by the card's key. */
  readonly originals: Readonly<Record<string, string>>;
  readonly answers: readonly BookAnswer[];
}

export interface BookAnswer {
  /** The task's ID. `key` and `title` are also the task's. */
  readonly id: string;
  readonly key?: string | undefined;
  readonly title: string;
  readonly cell: string;
  /** The files to replace, as a card's text. Its first file is empty if the answer leaves that one alone. */
  readonly text: string;
}

/** Why a participant sent their code. On the contest's card, an `answer` is an entry. */
export type SubmissionPurpose = 'help' | 'answer';

/** What a participant's page sends along with their code. */
export interface SubmissionDetails extends TaskVerdict {
  /** Empty or undefined in classes that were saved before `class.sqlite` had this column. */
  readonly purpose?: SubmissionPurpose | '';
}

/**
 * Code that a participant has sent to the instructor. Their next submission for the same card replaces it,
 * except that asking for help never replaces a contest entry.
 */
export interface Submission extends SharedCode, SubmissionDetails {
  readonly participant: number;
  readonly name: string;
  /** Whether this code failed, and its author has solved the task since. */
  readonly isOutdated?: true;
  /** Whether the instructor has marked this request for help as handled. */
  readonly isHandled?: true;
}

export type WithText<Shared> = Shared & { readonly text: string };

/** Whether a verdict says that the code solves an exercise, a challenge or a goal. */
export const isPassing = (verdict: string): boolean => /^(?:Solved|Reached goal)\b/.test(verdict);

export const SUBMISSIONS_MAX = 20;
/** The size limits. A handout's is higher, because it may include the export of a real cluster. */
export const TEXT_BYTES_MAX = { submissions: 64_000, handouts: 1_000_000 } as const;

/** Returns an error message if the text exceeds the size limit, or else undefined. */
export function checkTextSize(kind: keyof typeof TEXT_BYTES_MAX, text: string): string | undefined {
  const bytes = new TextEncoder().encode(text).length;
  if (bytes <= TEXT_BYTES_MAX[kind]) return undefined;
  return `These files have ${Math.ceil(bytes / 1_000)} kB, and you can send up to ${TEXT_BYTES_MAX[kind] / 1_000} kB. Shorten the longest one.`;
}

export interface ClassCard {
  /** The key of the card's program, such as `steps/score.ts`. */
  readonly cell: string;
  readonly title: string;
  /** The path of the card's page, such as `3-handoff/score/`. */
  readonly path: string;
  /** The key of the card's default task: its exercise, or the last goal of its step. */
  readonly task?: string;
  /** Files that the page only shows once they've been changed, such as a later puzzle's. */
  readonly hiddenFiles?: readonly string[];
}

/** Returns the card for stored code. If the book doesn't have that card, the code opens in the Playground. */
export const cardOfCode = (cards: readonly ClassCard[], cell: string): ClassCard =>
  cards.find((card) => card.cell === cell) ?? { cell, title: cell, path: PLAYGROUND.path };
