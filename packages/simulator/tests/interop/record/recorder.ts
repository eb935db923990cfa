/** The interface that `npm run record` uses to replay one kind of recording against the real program. */
import type { Difference } from '../../golden/difference.ts';

export type ReplayOutcome =
  | { readonly is: 'equal' | 'new' }
  /** `history` is a difference in a case that depends on earlier cases or on a race. */
  | { readonly is: 'different' | 'history'; readonly difference: Difference }
  | { readonly is: 'unplayed'; readonly why: string };

export type CaseResult = ReplayOutcome & { readonly name: string };

export interface Replay {
  /** The version that the real program reported, such as `v1.36.4`. */
  readonly kubernetes: string;
  readonly results: readonly CaseResult[];
  /** The file's content with the real program's answers, or its whole text if it's YAML. */
  readonly renewed: object | string;
}

export interface Recorder {
  /** Whether a file is of this kind. Its cases may still lack their answers. */
  reads(content: object): boolean;
  /** Downloads and builds the real programs. It's the only method that runs with network access. */
  prepare(): Promise<unknown>;
  /** Plays every case, or only the one with this name. */
  replay(content: object, only?: string): Promise<Replay>;
}

/**
 * Sets a case's `kubernetes` field to the version that it was recorded on, unless that's the file's version.
 */
export function withVersion<Case extends { readonly kubernetes?: string | undefined }>(
  recorded: Case,
  outcome: ReplayOutcome | undefined,
  file: { readonly before: string | undefined; readonly now: string },
): Case {
  const keepsOldAnswers = !outcome || outcome.is === 'history' || outcome.is === 'unplayed';
  const version = keepsOldAnswers ? (recorded.kubernetes ?? file.before) : file.now;
  return { ...recorded, kubernetes: version === file.now ? undefined : version };
}
