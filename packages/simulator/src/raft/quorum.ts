/**
 * Calculates quorums. During a membership change (joint consensus), both the old and the new voters need a
 * majority. Source: Ongaro's dissertation, section 4.3.
 */
import type { ConfState } from './messages.ts';

export const majorityOf = (voters: number): number => Math.floor(voters / 2) + 1;

/** The highest value that a majority has reached, such as an index in the log. */
export function quorumValue(conf: ConfState, reachedBy: (id: string) => number): number {
  const reached = (voters: readonly string[]): number =>
    voters.map(reachedBy).sort((a, b) => b - a)[majorityOf(voters.length) - 1] ?? 0;
  return isJoint(conf) ? Math.min(reached(conf.voters), reached(conf.votersOutgoing)) : reached(conf.voters);
}

export const hasQuorum = (conf: ConfState, agrees: (id: string) => boolean): boolean =>
  quorumValue(conf, (id) => Number(agrees(id))) === 1;

export const isJoint = (conf: ConfState): boolean => conf.votersOutgoing.length > 0;

export const isVoter = (conf: ConfState, id: string): boolean =>
  conf.voters.includes(id) || conf.votersOutgoing.includes(id);

export const membersOf = ({ voters, votersOutgoing, learners }: ConfState): string[] =>
  [...new Set([...voters, ...votersOutgoing, ...learners])].sort();
