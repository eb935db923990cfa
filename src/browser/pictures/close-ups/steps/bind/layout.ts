/** What the parts of step 15's drawing share. */
import { arrival } from '../../../clock/motion.ts';
import type { Spot } from '../../kit/place.tsx';
import type { Attempt, Facts, Milestone } from './facts.ts';

/** The edges of the scheduler's list, and of the stored Pods. */
export const [TOP, BOTTOM] = [28, 166];

export interface Layout {
  readonly facts: Facts;
  readonly time: number;
  readonly moments: readonly Milestone[];
  /** The left edge of the part, and its width. */
  readonly left: number;
  readonly width: number;
  /** The roof of the program that writes to it. */
  readonly roof: Spot;
}

/** How far the move has come in which this happens to the attempt. */
export function shareOf(
  { moments, time }: Pick<Layout, 'moments' | 'time'>,
  attempt: Attempt,
  kind: Milestone['kind'],
): number {
  const index = moments.findIndex((moment) => moment.attempt === attempt && moment.kind === kind);
  return index < 0 ? 0 : arrival(time, index + 1);
}

const LONGEST_NAME = 9;

/** The Pods of a Deployment only differ at the end of their names. */
export const labelOf = (pod: string): string => (pod.length > LONGEST_NAME ? `…${pod.slice(-6)}` : pod);
