/** What the parts of step 15's drawing share. */
import { arrival } from '../../../clock/motion.ts';
import type { Spot } from '../../kit/place.tsx';
import type { Attempt, Facts, Milestone } from './facts.ts';

/** The height of the bins' bottoms. */
export const BOTTOM = 242;

export interface Layout {
  readonly facts: Facts;
  readonly time: number;
  readonly moments: readonly Milestone[];
  /** The middle of the scheduler's bin, and of etcd's. */
  readonly listX: number;
  readonly etcdX: number;
  readonly binWidth: number;
  readonly roof: Spot;
  /** From the scheduler to the API server's door. */
  readonly road: readonly [from: Spot, to: Spot];
  /** From the API server up to etcd's disks. */
  readonly write: readonly [from: Spot, to: Spot];
}

/** How far the move has come in which this happens to the attempt. */
export function shareOf({ moments, time }: Layout, attempt: Attempt, kind: Milestone['kind']): number {
  const index = moments.findIndex((moment) => moment.attempt === attempt && moment.kind === kind);
  return index < 0 ? 0 : arrival(time, index + 1);
}
