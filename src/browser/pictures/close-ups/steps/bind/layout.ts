/** Layout constants and helpers for the picture of the scheduler binding a Pod (step 15). */
import { arrival } from '../../../clock/motion.ts';
import type { Spot } from '../../kit/place.tsx';
import type { Attempt, Facts, Milestone } from './facts.ts';

/** The top and bottom of the two panels, which show the scheduler's cache and the Pods in etcd. */
export const [TOP, BOTTOM] = [28, 166];

export interface Layout {
  readonly facts: Facts;
  readonly time: number;
  readonly moments: readonly Milestone[];
  /** The panel's left edge. */
  readonly left: number;
  readonly width: number;
  /** The top of the component that writes to this panel. New entries fly in from there. */
  readonly roof: Spot;
}

/**
 * Returns the animation's progress, from 0 to 1, for an event in a scheduling attempt, such as `Assume`. It's
 * 0 if that event never happens.
 */
export function milestoneProgress(
  { moments, time }: Pick<Layout, 'moments' | 'time'>,
  attempt: Attempt,
  kind: Milestone['kind'],
): number {
  const index = moments.findIndex((moment) => moment.attempt === attempt && moment.kind === kind);
  return index < 0 ? 0 : arrival(time, index + 1);
}

const LONGEST_NAME = 9;

/** Shortens a long Pod name to its end, because that's where a Deployment's Pods differ. */
export const shortenPodName = (pod: string): string =>
  pod.length > LONGEST_NAME ? `…${pod.slice(-6)}` : pod;
