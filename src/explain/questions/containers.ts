/** What containerd did for a Pod. */
import type { OciSpec, TraceEvent } from '#engine';
import type { PodSandboxConfig } from '../../engine/api/types/cri-v1.ts';
import { aboutPod, nameOf, ofKind, type Run } from './run.ts';

/** `node-1` for an event of `containerd/node-1`. */
export const nodeOf = ({ actor }: TraceEvent): string => nameOf(actor);

export interface CriCall {
  readonly called: TraceEvent<'cri.called'>;
  /** What the call led to, up to its answer. */
  readonly events: readonly TraceEvent[];
  /** Undefined if the run ended first. */
  readonly answer: TraceEvent<'cri.answered'>['data'] | undefined;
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
    .map((called) => follow(run, called));
}

function follow(run: Run, called: TraceEvent<'cri.called'>): CriCall {
  const causes = new Set<number | undefined>([called.id]);
  const events: TraceEvent[] = [];
  for (const event of run.events.slice(called.id)) {
    if (!causes.has(event.cause)) continue;
    if (event.kind === 'cri.answered' && event.cause === called.id)
      return { called, events, answer: event.data };
    causes.add(event.id);
    events.push(event);
  }
  return { called, events, answer: undefined };
}

/** One event for each container that containerd created for the Pod, including restarts. pause isn't one of them. */
export const containersOf = (run: Run, pod: string): TraceEvent<'container.state'>[] =>
  ofKind(aboutPod(run, pod), 'container.state').filter(({ data }) => data.state === 'created');

/** The state of a container or of pause before an event, or at the end of the run. */
export const containerStateOf = (
  run: Run,
  id: string,
  before = Number.POSITIVE_INFINITY,
): TraceEvent<'container.state'>['data'] | undefined =>
  ofKind(run.events, 'container.state').findLast((event) => event.data.id === id && event.id < before)?.data;

/** A container's config.json, once runc has been called with it. */
export const specOf = (run: Run, id: string): OciSpec | undefined =>
  ofKind(run.events, 'runc.called').find(({ data }) => data.container === id && data.spec)?.data.spec as
    | OciSpec
    | undefined;

interface CniResult {
  readonly interfaces?: readonly { readonly name: string; readonly sandbox?: string }[];
  readonly ips?: readonly { readonly address: string }[];
}

export interface Cable {
  readonly podEnd: string;
  /** The node's interfaces that lead to it: its other end, and a bridge if there is one. */
  readonly nodeEnds: readonly string[];
  readonly address: string;
}

/** The cable that the CNI plugins made during a call of RunPodSandbox. */
export function cableOf({ events }: CriCall): Cable | undefined {
  for (const { data } of ofKind(events, 'cni.answered')) {
    const { interfaces = [], ips = [] } = (data.stdout ?? {}) as CniResult;
    const nodeEnds = interfaces.filter(({ sandbox }) => !sandbox).map(({ name }) => name);
    const podEnd = interfaces.find(({ sandbox }) => sandbox)?.name;
    const address = ips[0]?.address.split('/')[0];
    if (nodeEnds.length > 0 && podEnd && address) return { podEnd, nodeEnds, address };
  }
  return undefined;
}
