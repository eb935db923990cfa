/** Reads from a run what containerd did for a Pod. */

import type { CriRequest, PodSandboxConfig } from '@one-pod/simulator/api/types/cri-v1.ts';
import type { Container, OciSpec, Pod, TraceEvent } from '#engine';
import { aboutPod, nameOf, ofKind, type Run } from './run.ts';

/** Returns the node of an event's actor, such as `node-1` for `containerd/node-1`. */
export const nodeOf = ({ actor }: TraceEvent): string => nameOf(actor);

export interface CriCall {
  readonly called: TraceEvent<'cri.called'>;
  /** The events that the call caused before it returned. */
  readonly events: readonly TraceEvent[];
  /** The call's response, or undefined if the run ended first. */
  readonly answer: TraceEvent<'cri.answered'>['data'] | undefined;
  readonly answeredAt?: number;
}

/** The name, namespace and UID of the Pod that a call of RunPodSandbox or PullImage is for. */
export function sandboxOf(call: TraceEvent<'cri.called'>['data']): PodSandboxConfig['metadata'] | undefined {
  const { config, sandboxConfig = config } = call.request as Partial<
    Record<'config' | 'sandboxConfig', PodSandboxConfig>
  >;
  return sandboxConfig?.metadata;
}

/** The kubelet's calls to containerd for this Pod, in order. */
export function criCallsFor(run: Run, pod: string, method: 'RunPodSandbox' | 'PullImage'): CriCall[] {
  return ofKind(run.events, 'cri.called')
    .filter(({ data }) => {
      if (data.method !== method) return false;
      const metadata = sandboxOf(data);
      return `${metadata?.namespace}/${metadata?.name}` === pod;
    })
    .map((called) => readCriCall(run, called));
}

export const pullRequestOf = ({ called }: CriCall): CriRequest<'PullImage'> =>
  called.data.request as CriRequest<'PullImage'>;

/** A call that follows a refused login within this time tries the next login. A back-off takes 10 s. */
const NEXT_LOGIN_MICROS = 100_000;

/**
 * Returns the kubelet's completed attempts to pull one of a Pod's images. An attempt tries each of the Pod's
 * logins until one works, and only its last call is listed.
 */
export const pullsOf = (run: Run, pod: string, image = ''): CriCall[] =>
  criCallsFor(run, pod, 'PullImage')
    // The kubelet adds the tag `latest` to a name that has none.
    .filter((call) => call.answer && [image, `${image}:latest`].includes(pullRequestOf(call).image.image))
    .filter((call, index, all) => {
      const pause = (all[index + 1]?.called.at ?? Number.POSITIVE_INFINITY) - (call.answeredAt ?? 0);
      return !(call.answer?.error && pullRequestOf(call).auth && pause < NEXT_LOGIN_MICROS);
    });

export function readCriCall(run: Run, called: TraceEvent<'cri.called'>): CriCall {
  const causes = new Set<number | undefined>([called.id]);
  const events: TraceEvent[] = [];
  for (const event of run.events.slice(called.id)) {
    if (!causes.has(event.cause)) continue;
    if (event.kind === 'cri.answered' && event.cause === called.id)
      return { called, events, answer: event.data, answeredAt: event.at };
    causes.add(event.id);
    events.push(event);
  }
  return { called, events, answer: undefined };
}

/** Returns the Pod's container or init container with this name, or else its first container. */
export function findContainer(pod: Pod | undefined, name: string | undefined): Container | undefined {
  const { containers = [], initContainers = [] } = pod?.spec ?? {};
  return [...containers, ...initContainers].find((each) => each.name === name) ?? containers[0];
}

/**
 * Returns one event for each container created for a Pod, including restarts but not the pause container.
 * With a `name`, it only returns that container's events.
 */
export const containersOf = (run: Run, pod: string, name?: string): TraceEvent<'container.state'>[] =>
  ofKind(aboutPod(run, pod), 'container.state').filter(
    ({ data }) => data.state === 'created' && (!name || data.container === name),
  );

/**
 * Returns a container's last state before the event with the id `before`, or at the end of the run. Also
 * works for the pause container.
 */
export const containerStateOf = (
  run: Run,
  id: string,
  before = Number.POSITIVE_INFINITY,
): TraceEvent<'container.state'>['data'] | undefined =>
  ofKind(run.events, 'container.state').findLast((event) => event.data.id === id && event.id < before)?.data;

/** Returns a container's OCI spec (config.json), or undefined if it was never passed to runc. */
export const specOf = (run: Run, id: string): OciSpec | undefined =>
  ofKind(run.events, 'runc.called').find(({ data }) => data.container === id && data.spec)?.data.spec as
    | OciSpec
    | undefined;

interface CniResult {
  readonly interfaces?: readonly { readonly name: string; readonly sandbox?: string }[];
  readonly ips?: readonly { readonly address: string }[];
}

export interface PodVeth {
  readonly podEnd: string;
  /** The interfaces on the node's side: the other end of the veth pair, and a bridge if there is one. */
  readonly nodeEnds: readonly string[];
  readonly address: string;
}

/** Returns the veth pair that the CNI plugins created during a RunPodSandbox call. */
export function readPodVeth({ events }: CriCall): PodVeth | undefined {
  for (const { data } of ofKind(events, 'cni.answered')) {
    const { interfaces = [], ips = [] } = (data.stdout ?? {}) as CniResult;
    const nodeEnds = interfaces.filter(({ sandbox }) => !sandbox).map(({ name }) => name);
    const podEnd = interfaces.find(({ sandbox }) => sandbox)?.name;
    const address = ips[0]?.address.split('/')[0];
    if (nodeEnds.length > 0 && podEnd && address) return { podEnd, nodeEnds, address };
  }
  return undefined;
}
