/** What a close-up has read from a run. It's plain JSON, so the build can put the book's run into the page. */

import { podsOf } from '../../../programs/questions/requests.ts';
import type { Run } from '../../../programs/questions/run.ts';
import type { CloseUp, Stop } from './close-up.ts';
import { whereItStopped } from './where-it-stopped.ts';

export interface Scene {
  readonly subjects: readonly string[];
  readonly subject: string;
  /** Undefined if the subject never reached the step. */
  readonly facts?: unknown;
  /** What happened instead. */
  readonly stopped?: string;
}

/** @param wanted the subject that the reader picked, which this run may not have */
export function sceneOf(closeUp: CloseUp, run: Run, wanted?: string): Scene {
  const subjects = (closeUp.subjects ?? podsOf)(run);
  const subject = wanted !== undefined && subjects.includes(wanted) ? wanted : (subjects.at(-1) ?? '');
  const facts = closeUp.read(run, subject);
  return {
    subjects,
    subject,
    ...(facts === undefined ? { stopped: whereItStopped(run, subject) } : { facts }),
  };
}

export const meetsGoal = (closeUp: CloseUp, { facts }: Scene): boolean =>
  facts !== undefined && closeUp.goal.isMet(facts);

export const stopsOf = (closeUp: CloseUp, { facts }: Scene): readonly Stop[] =>
  facts === undefined ? [] : closeUp.stops(facts);
