/**
 * Measures how long a condition held in a series of snapshots. Verdicts use these durations, because counts
 * of failed requests would depend on chance.
 */
import type { Fleet } from '../../../explain/questions/fleet.ts';
import { type FleetSnapshot, readyPods } from './stage.ts';

export const microsWhile = (
  snapshots: readonly FleetSnapshot[],
  condition: (fleet: Fleet) => boolean,
): number =>
  snapshots.reduce(
    (sum, { micros, fleet }, index) =>
      sum + (condition(fleet) ? (snapshots[index + 1]?.micros ?? micros) - micros : 0),
    0,
  );

export const hasOutage = (fleet: Fleet): boolean => readyPods(fleet).length === 0 && !fleet.hasReadyPeers;

/** Whether a node still routes requests to a Pod whose port is closed. */
export const hasDeadRoute = ({ pods }: Fleet): boolean => pods.some(({ requests }) => requests === 'failed');

/** Whether a Pod counts as ready and gets requests before its app listens. */
export const hasEarlyPod = (fleet: Fleet): boolean =>
  readyPods(fleet).some(({ requests }) => requests === 'failed');

export const hasNoListener = (fleet: Fleet): boolean =>
  hasEarlyPod(fleet) && !fleet.hasReadyPeers && !fleet.pods.some(({ requests }) => requests === 'answered');

export const losesRequests = (fleet: Fleet): boolean =>
  hasDeadRoute(fleet) || !(fleet.hasReadyPeers || fleet.pods.some(({ requests }) => requests));
