/** What the trace says about whether a Pod answers: the requests that were sent to it, and the kubelet's probes. */
import { aboutPod, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { msOf } from './spans.ts';

export interface Attempt {
  readonly at: number;
  readonly works: boolean;
}

export interface ProbeAttempt extends Attempt {
  readonly probe: 'startup' | 'readiness' | 'liveness';
  readonly container: string;
}

/**
 * Returns the requests to a Pod through the API server's proxy, which ignores readiness. Any response from
 * the Pod is a success, even a 404. Only the API server's own errors have a `message`.
 */
export function readProxyRequests({ events }: Run, pod: string): Attempt[] {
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

/**
 * Returns a Pod's probe results. The trace has every failure, but only the first of consecutive successes.
 */
export const readProbeResults = (run: Run, pod: string): ProbeAttempt[] =>
  ofKind(aboutPod(run, pod), 'probe.finished').map(({ at, data: { probe, container, result } }) => ({
    at: msOf({ at }),
    works: result === 'success',
    probe,
    container,
  }));

/**
 * Returns the times at which a program started or stopped answering. The first result is backdated to
 * `startedAt`. Failed probes are ignored, because the probe itself may be wrong.
 */
export const findAnswerChanges = (
  startedAt: number,
  visits: readonly Attempt[],
  probes: readonly Attempt[],
): Attempt[] =>
  [...visits, ...probes.filter(({ works }) => works)]
    .sort((a, b) => a.at - b.at)
    .filter(({ works }, index, all) => works !== all[index - 1]?.works)
    .map(({ at, works }, index) => ({ at: index === 0 ? startedAt : at, works }));
