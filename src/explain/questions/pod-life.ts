/** Reads what happened to one Pod, from the request that created it until the end of the run. */

import type { CriRequest } from '@one-pod/simulator/api/types/cri-v1.ts';
import type { Reply } from '@one-pod/simulator/workbench/requests/request-pod.ts';
import type { OciSpec, Pod, TraceEvent } from '#engine';
import type { Observations } from '../admission/startup/observe.ts';
import type { TimedOutcome } from '../admission/startup/outcome.ts';
import type { StartFailure } from '../admission/startup/start-failure.ts';
import { type CriCall, criCallsFor, pullsOf, specOf } from './containers.ts';
import { createNameShortener } from './generated-names.ts';
import {
  type ContainerHistory,
  findPodHistory,
  type PodHistory,
  readContainerHistories,
} from './pod-history.ts';
import { listPodManifests } from './pod-manifests.ts';
import { type PodCreate, podCreates, requestBehind } from './requests.ts';
import { causesOf, isCreation, nameOf, ofKind, ofRequest, type Run } from './run.ts';
import { decidingCycleOf, type SchedulingCycle } from './scheduling.ts';

/** A run whose cluster kept running after the program ended, until it was clear whether its Pod works. */
export interface ContinuedRun extends Run {
  readonly outcome: TimedOutcome;
  readonly observed?: Observations | undefined;
  /** How the Pod's nginx containers replied to a request that was sent after the last event. */
  readonly replies?: readonly Reply[] | undefined;
}

export interface PodLife<Source extends Run = ContinuedRun> {
  readonly run: Source;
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

export interface ContainerLife extends ContainerHistory {
  /** The container's name in a sentence: the Pod's name for the main one, or else "The container cache". */
  readonly label: string;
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

export function readPodLife<Source extends Run & Partial<ContinuedRun>>(
  run: Source,
  key: string,
  history: PodHistory | undefined = findPodHistory(run, key),
): PodLife<Source> {
  const { writes = [], events = [], last, deletion } = history ?? {};
  const creation = writes.find(isCreation);
  const request = creation
    ? requestBehind(run, creation)
    : listPodRequests(run).findLast(({ pod }) => pod === key)?.request;
  // Another Pod may have had the same name before or after this one.
  const isCurrent = ({ called, answeredAt }: CriCall): boolean =>
    called.id > (creation?.id ?? 0) && answeredAt !== undefined && answeredAt <= (deletion?.at ?? Infinity);
  // A rejected replica only has its owner's name, as in `web-7887448d46-…`.
  const name = key.endsWith('-…')
    ? createNameShortener(run.events)(nameOf(key).slice(0, -2)).replace(/(-…)?$/, '-…')
    : createNameShortener(writes)(nameOf(key));
  return {
    run,
    key,
    name,
    request: ofRequest(run, request ?? -1),
    events,
    first: creation?.data.value as Pod | undefined,
    last,
    isDeleted: deletion !== undefined,
    cycle: decidingCycleOf({ events }, key),
    node: last?.spec.nodeName,
    sandboxes: criCallsFor(run, key, 'RunPodSandbox').filter(isCurrent),
    containers: (history ? readContainerHistories(history) : []).map(({ spec, ...rest }, index) => ({
      ...rest,
      spec,
      label:
        spec.name === name || (index === 0 && last?.spec.containers.length === 1)
          ? name
          : `The container ${spec.name}`,
      pulls: pullsOf(run, key, spec.image).filter(isCurrent),
      failure: run.outcome?.failures.find(({ container }) => container === spec.name),
      wasStopped: ofKind(events, 'container.signaled').some(({ data }) => data.container === spec.name),
      ...readLifecycle(run, rest.states),
    })),
  };
}

function readLifecycle(
  run: Run,
  states: ContainerHistory['states'],
): Pick<ContainerLife, 'created' | 'config' | 'oci' | 'starts' | 'exits'> {
  const created = states.find(({ data }) => data.state === 'created');
  const [call] = created ? ofKind([...causesOf(run, created)], 'cri.called') : [];
  return {
    created,
    config: (call?.data.request as CriRequest<'CreateContainer'> | undefined)?.config,
    oci: created && specOf(run, created.data.id),
    starts: states.filter(({ data }) => data.state === 'running'),
    exits: states.filter(({ data }) => data.state === 'exited'),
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
