/** How long something was wrong in a recording. Verdicts come from these times, because counted requests are chance. */
import type { Fleet } from '../../../explain/questions/fleet.ts';
import { readyPods, type Take } from './stage.ts';

export const microsWhile = (takes: readonly Take[], isSo: (fleet: Fleet) => boolean): number =>
  takes.reduce(
    (sum, { micros, fleet }, index) =>
      sum + (isSo(fleet) ? (takes[index + 1]?.micros ?? micros) - micros : 0),
    0,
  );

export const hasOutage = (fleet: Fleet): boolean => readyPods(fleet).length === 0 && !fleet.hasReadyPeers;

/** A node still has a rule for a Pod whose port is closed. */
export const hasDeadRoute = ({ pods }: Fleet): boolean => pods.some(({ requests }) => requests === 'failed');

/** A Pod counts as ready, and gets requests, but its app doesn't listen yet. */
export const hasEarlyPod = (fleet: Fleet): boolean =>
  readyPods(fleet).some(({ requests }) => requests === 'failed');

export const hasNoListener = (fleet: Fleet): boolean =>
  hasEarlyPod(fleet) && !fleet.hasReadyPeers && !fleet.pods.some(({ requests }) => requests === 'answered');

export const losesRequests = (fleet: Fleet): boolean =>
  hasDeadRoute(fleet) || !(fleet.hasReadyPeers || fleet.pods.some(({ requests }) => requests));
