/** Finds where a Pod is at one position in a run, from the reader's laptop to its node. */
import type { Pod, TraceEvent } from '#engine';
import { columnsOf } from './pod-columns.ts';
import { isManifestOf, listPodManifests } from './pod-manifests.ts';
import { podCreates, podCreationEventsOf } from './requests.ts';
import { aboutPod, ofKind, ofRequest, PODS, type Run } from './run.ts';

/** How far a Pod that isn't in etcd has come. `failed` means that the API server had an error of its own. */
export type UnstoredStage = 'unsent' | 'sent' | 'received' | 'rejected' | 'failed' | 'dry run' | 'deleted';

export interface StoredPodState {
  readonly stage: 'stored';
  /** The STATUS that `kubectl get pods` prints. */
  readonly status: string;
  readonly node?: string;
  /** The containers' real state, if the stored status doesn't have it yet. */
  readonly unreported?: 'running' | 'exited';
}

export type PodWhereabouts = StoredPodState | { readonly stage: UnstoredStage };

/** Returns the part of a run up to and including the event at `position`. */
export const runUpTo = (run: Run, position: number): Run => ({
  ...run,
  events: run.events.slice(0, position),
});

/** Returns where a Pod is after the event at `position`. */
export function locatePod(whole: Run, pod: string, position = whole.events.length): PodWhereabouts {
  const run = runUpTo(whole, position);
  const change = ofKind(run.events, 'etcd.put', 'etcd.deleted').findLast(
    ({ data }) => data.key === PODS + pod,
  );
  if (change?.kind === 'etcd.put') {
    const stored = change.data.value as Pod;
    const unreported = findUnreportedState(run, pod, stored);
    return {
      stage: 'stored',
      status: columnsOf(stored, change.at).status,
      ...(stored.spec.nodeName && { node: stored.spec.nodeName }),
      ...(unreported && { unreported }),
    };
  }
  const request = findCreateRequest(whole, pod, position).filter(({ id }) => id > (change?.id ?? 0));
  if (request.length === 0) return { stage: change ? 'deleted' : 'unsent' };
  const status = ofKind(request, 'response.sent')[0]?.data.status;
  if (status === undefined) return { stage: request.length > 1 ? 'received' : 'sent' };
  if (status >= 500) return { stage: 'failed' };
  return { stage: status >= 400 ? 'rejected' : 'dry run' };
}

/** Returns the events up to `position` of the last request to create a Pod, even if it isn't decoded yet. */
export function findCreateRequest(whole: Run, pod: string, position = whole.events.length): TraceEvent[] {
  const run = runUpTo(whole, position);
  // A webhook can rename a Pod, so also look ahead for the requests that end up creating this one.
  const creates = podCreates(whole).flatMap((create) => (create.pod === pod ? create.request : []));
  const sent = listPodManifests(run).findLast(
    (manifest) =>
      manifest.request !== undefined && (isManifestOf(manifest, pod) || creates.includes(manifest.request)),
  );
  return sent?.request === undefined ? podCreationEventsOf(run, pod) : ofRequest(run, sent.request);
}

function findUnreportedState(run: Run, pod: string, { spec, status }: Pod): StoredPodState['unreported'] {
  const states = ofKind(aboutPod(run, pod), 'container.state');
  const containers = spec.containers.map(({ name }) => ({
    real: states.findLast(({ data }) => data.container === name)?.data.state,
    stored: status?.containerStatuses?.find((each) => each.name === name),
  }));
  if (containers.every(({ real }) => real === 'running'))
    return containers.every(({ stored }) => stored?.state?.running) ? undefined : 'running';
  const isExitUnreported = containers.some(
    ({ stored }) => stored?.state?.running ?? !(stored?.state?.terminated ?? stored?.lastState?.terminated),
  );
  return containers.every(({ real }) => real === 'exited') && isExitUnreported ? 'exited' : undefined;
}
