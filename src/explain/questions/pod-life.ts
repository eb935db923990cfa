/** Reads what happened to one Pod, from the request that created it until the end of the run. */
import type { Container, OciSpec, Pod, TraceEvent } from '#engine';
import type { CriRequest } from '../../engine/api/types/cri-v1.ts';
import type { StartFailure } from '../admission/startup/failures.ts';
import type { StartupOutcome } from '../admission/startup/outcome.ts';
import { type CriCall, criCallsFor, pullsOf, specOf } from './containers.ts';
import { truncateAtDeletion } from './deletion.ts';
import { createNameShortener } from './generated-names.ts';
import { listPodManifests } from './pod-manifests.ts';
import { type PodCreate, podCreates, requestBehind } from './requests.ts';
import { aboutPod, causesOf, isCreation, nameOf, ofKind, ofRequest, type Run } from './run.ts';
import { decidingCycleOf, type SchedulingCycle } from './scheduling.ts';
import { writesOf } from './versions.ts';

/** A run whose cluster kept running after the program ended, until it was clear whether its Pod works. */
export interface ContinuedRun extends Run {
  readonly outcome: StartupOutcome;
}

export interface PodLife {
  readonly run: ContinuedRun;
  /** The Pod's key, such as `default/nginx`. */
  readonly key: string;
  /** The Pod's name in a sentence. A generated name is shortened, as in `web-…`. */
  readonly name: string;
  /** The events of the request that created the Pod, or tried to. */
  readonly request: readonly TraceEvent[];
  /** The scheduler's and the node's events about the Pod, up to its deletion. */
  readonly events: readonly TraceEvent[];
  /** The Pod's first and last stored versions, before any deletion. Undefined if it was never stored. */
  readonly first: Pod | undefined;
  readonly last: Pod | undefined;
  readonly isDeleted: boolean;
  readonly cycle: SchedulingCycle | undefined;
  readonly node: string | undefined;
  /** The kubelet's completed attempts to create the Pod's sandbox. */
  readonly sandboxes: readonly CriCall[];
  /** The Pod's containers, with the init containers last. */
  readonly containers: readonly ContainerLife[];
}

export interface ContainerLife {
  readonly spec: Container;
  /** The container's name in a sentence: the Pod's name for the main one, or else "The container cache". */
  readonly label: string;
  /** Whether this is an init container that has to exit before the next one starts. */
  readonly isInit: boolean;
  readonly pulls: readonly CriCall[];
  /** The event, the kubelet's config and the OCI spec with which the container was first created. */
  readonly created: TraceEvent<'container.state'> | undefined;
  readonly config: CriRequest<'CreateContainer'>['config'] | undefined;
  readonly oci: OciSpec | undefined;
  readonly starts: readonly TraceEvent<'container.state'>[];
  readonly exits: readonly TraceEvent<'container.state'>[];
  /** Whether the kubelet stopped the container, as opposed to it only exiting by itself. */
  readonly wasStopped: boolean;
  readonly failure: StartFailure | undefined;
}

export function readPodLife(whole: ContinuedRun, key: string): PodLife {
  const run = truncateAtDeletion(whole, key);
  const writes = writesOf(run, key);
  const creation = writes.findLast(isCreation);
  const request = creation
    ? requestBehind(run, creation)
    : listPodRequests(run).findLast(({ pod }) => pod === key)?.request;
  // Ignore the events before this Pod's creation, because an earlier Pod may have had the same name.
  const isCurrent = ({ id }: TraceEvent): boolean => id > (creation?.id ?? 0);
  const events = aboutPod(run, key).filter(isCurrent);
  const last = writes.at(-1)?.data.value as Pod | undefined;
  const name = createNameShortener(writes)(nameOf(key));
  const { containers = [], initContainers = [] } = last?.spec ?? {};
  return {
    run: whole,
    key,
    name,
    request: ofRequest(whole, request ?? -1),
    events,
    first: creation?.data.value as Pod | undefined,
    last,
    isDeleted: run !== whole,
    cycle: decidingCycleOf({ events }, key),
    node: last?.spec.nodeName,
    sandboxes: criCallsFor(run, key, 'RunPodSandbox').filter(
      ({ called, answer }) => answer && isCurrent(called),
    ),
    containers: [...containers, ...initContainers].map((spec, index) => ({
      spec,
      label:
        spec.name === name || (index === 0 && containers.length === 1) ? name : `The container ${spec.name}`,
      isInit: index >= containers.length && spec.restartPolicy !== 'Always',
      pulls: pullsOf(run, key, spec.image).filter(({ called }) => isCurrent(called)),
      failure: whole.outcome.failures.find(({ container }) => container === spec.name),
      ...readLifecycle(run, events, spec.name),
    })),
  };
}

function readLifecycle(
  run: Run,
  podEvents: readonly TraceEvent[],
  container: string,
): Pick<ContainerLife, 'created' | 'config' | 'oci' | 'starts' | 'exits' | 'wasStopped'> {
  const states = ofKind(podEvents, 'container.state').filter(({ data }) => data.container === container);
  const created = states.find(({ data }) => data.state === 'created');
  const [call] = created ? ofKind([...causesOf(run, created)], 'cri.called') : [];
  return {
    created,
    config: (call?.data.request as CriRequest<'CreateContainer'> | undefined)?.config,
    oci: created && specOf(run, created.data.id),
    starts: states.filter(({ data }) => data.state === 'running'),
    exits: states.filter(({ data }) => data.state === 'exited'),
    wasStopped: ofKind(podEvents, 'container.signaled').some(({ data }) => data.container === container),
  };
}

/** Whether the simulated registry doesn't know a container's image, and served a placeholder. */
export const hasMadeUpImage = ({ created }: ContainerLife): boolean =>
  created?.data.image?.entrypoint[0] === '/stand-in';

/** Lists the requests to create a Pod, including those that the API server refused before decoding. */
export function listPodRequests(run: Run): PodCreate[] {
  const decoded = podCreates(run);
  const refused = listPodManifests(run).flatMap(({ pod, isPrefix, request }) =>
    request === undefined || isPrefix || decoded.some((each) => each.request === request)
      ? []
      : { pod, request },
  );
  return [...decoded, ...refused].sort((a, b) => a.request - b.request);
}
