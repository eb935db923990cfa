/**
 * Types and limits for the code that the instructor and participants send each other. A `text` contains all
 * of a card's files. The server stores it and never runs it.
 */
import type { TaskVerdict } from '../../explain/exercise/task-verdict.ts';

/** Code that the instructor has sent to the class. A newer handout for the same card replaces it. */
export interface Handout {
  readonly id: number;
  /** The card's program, such as `steps/score.ts`. */
  readonly cell: string;
  /** When the code was sent, in milliseconds since 1970. */
  readonly at: number;
}

/** Why a participant sent their code. On the contest's card, an `answer` is an entry. */
export type SubmissionPurpose = 'help' | 'answer';

/** What a participant's page sends along with their code. */
export interface SubmissionDetails extends TaskVerdict {
  /** Empty or undefined if the code came from an older release, which had one button for both purposes. */
  readonly purpose?: SubmissionPurpose | '';
}

/**
 * Code that a participant has sent to the instructor. Their next submission for the same card replaces it,
 * except that asking for help never replaces a contest entry.
 */
export interface Submission extends Handout, SubmissionDetails {
  readonly participant: number;
  readonly name: string;
  /** Whether this code failed, and its author has solved the task since. */
  readonly isOutdated?: true;
  /** Whether the instructor has marked this request for help as handled. */
  readonly isHandled?: true;
}

export type WithText<Shared> = Shared & { readonly text: string };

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
}
