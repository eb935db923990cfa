/** The code that travels in a class. Its text is all of a card's files, which the server stores and never runs. */
import type { TaskVerdict } from '../../explain/exercise/task-verdict.ts';

/** What the instructor has handed to the room. A newer one for the same card replaces it. */
export interface Handout {
  readonly id: number;
  /** The card's program, such as `steps/score.ts`. */
  readonly cell: string;
  /** Milliseconds since 1970. */
  readonly at: number;
}

/** What a participant has shown the instructor. Their newer one for the same card replaces it. */
export interface Submission extends Handout, TaskVerdict {
  readonly participant: number;
  readonly name: string;
}

export type WithText<Shared> = Shared & { readonly text: string };

export const SUBMISSIONS_MAX = 20;
/** A handout has more room, because it may have the export of a real cluster. */
export const TEXT_BYTES_MAX = { submissions: 64_000, handouts: 1_000_000 } as const;

/** Undefined if the text fits. */
export function whyTooLong(kind: keyof typeof TEXT_BYTES_MAX, text: string): string | undefined {
  const bytes = new TextEncoder().encode(text).length;
  if (bytes <= TEXT_BYTES_MAX[kind]) return undefined;
  return `These files have ${Math.ceil(bytes / 1_000)} kB, and you can send up to ${TEXT_BYTES_MAX[kind] / 1_000} kB. Shorten the longest one.`;
}

export interface ClassCard {
  /** Its program, such as `steps/score.ts`. */
  readonly cell: string;
  readonly title: string;
  /** Its page, such as `3-handoff/score/`. */
  readonly path: string;
  /** Its exercise, or the last goal of its step. */
  readonly task?: string;
}
