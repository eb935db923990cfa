/** What the trace says about whether a Pod answers: the requests that were sent to it, and the kubelet's probes. */
import { aboutPod, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { msOf } from './spans.ts';

export interface Attempt {
  readonly at: number;
  readonly works: boolean;
}

export interface Probe extends Attempt {
  readonly probe: 'startup' | 'readiness' | 'liveness';
  readonly container: string;
}

/**
 * Requests through the API server's proxy, which reaches a Pod whether it's ready or not.
 * Any answer from the Pod counts, even a 404. The API server's own errors have a message.
 */
export function visitsTo({ events }: Run, pod: string): Attempt[] {
  const path = `/api/v1/namespaces/${pod.replace('/', '/pods/')}/proxy`;
  const requests = new Set(
    ofKind(events, 'request.received')
      .filter(({ data }) => data.path.startsWith(path))
      .map(({ data }) => data.request),
  );
  return ofKind(events, 'response.sent')
    .filter(({ data }) => requests.has(data.request))
    .map((event) => ({ at: msOf(event), works: event.data.message === undefined }));
}

/** The trace has each failure, but only the first success in a row. */
export const probesOf = (run: Run, pod: string): Probe[] =>
  ofKind(aboutPod(run, pod), 'probe.finished').map(({ at, data: { probe, container, result } }) => ({
    at: msOf({ at }),
    works: result === 'success',
    probe,
    container,
  }));

/**
 * When a program began or stopped to answer. Its first result counts from its start.
 * A failed probe proves nothing, because the probe itself may be wrong.
 */
export const changesOf = (
  startedAt: number,
  visits: readonly Attempt[],
  probes: readonly Attempt[],
): Attempt[] =>
  [...visits, ...probes.filter(({ works }) => works)]
    .sort((a, b) => a.at - b.at)
    .filter(({ works }, index, all) => works !== all[index - 1]?.works)
    .map(({ at, works }, index) => ({ at: index === 0 ? startedAt : at, works }));
