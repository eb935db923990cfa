/** The errors of `cluster.until`, for an invalid state or a missed deadline. This file loads on demand. */

import type { ContainerStatus, Pod } from '../api/generated/core-v1.ts';
import type { DeepReadonly } from '../api/object.ts';
import { describePendingDeletion } from '../api/pending-deletion.ts';
import type { Displayable, View } from '../display/display.ts';
import { type Duration, formatDuration, type Micros, parseDuration } from '../sim/time.ts';
import type { TraceEvent } from '../trace/events.ts';
import { formatEvent } from '../trace/text.ts';
import type { Trace } from '../trace/trace.ts';
import type { ClusterOptions } from './options.ts';
import { isPodState, type PodState } from './until.ts';

/**
 * `cluster.until` or `kubectl wait` timed out. The message says what the Pod is waiting for. `chain` has the events
 * that led there, and `readerCode` names the reader's plugin or hook if one was involved.
 */
export class DeadlineError extends Error implements Displayable {
  override readonly name = 'DeadlineError';
  readonly chain: readonly TraceEvent[];
  readonly readerCode: string | undefined;

  constructor(message: string, chain: readonly TraceEvent[], readerCode: string | undefined) {
    super(message);
    this.chain = chain;
    this.readerCode = readerCode;
  }

  view(): View {
    return { kind: 'text', text: [this.message, ...this.chain.map(formatEvent)].join('\n') };
  }
}

/** Builds the error that explains why a value isn't a valid PodState. */
export function stateError(state: PodState): TypeError {
  const { pod, phase } = state as unknown as Record<string, unknown>;
  const example = "Write { pod: 'nginx', phase: 'Running' }, for example.";
  if (typeof pod !== 'string' || pod === '')
    return new TypeError(`until needs the name of a Pod. ${example}`);
  if (phase === undefined) return new TypeError(`What should until wait for? ${example}`);
  return new TypeError(
    `A Pod can't be ${String(phase)}. Its phase is Pending, Running, Succeeded, Failed or Unknown.`,
  );
}

/** The conditions that become True as a Pod starts. */
const START_CONDITIONS = [
  'PodScheduled',
  'PodReadyToStartContainers',
  'Initialized',
  'ContainersReady',
  'Ready',
];

/** Converts the `--for` of `kubectl wait`. Returns undefined if the Pod's progress doesn't explain that wait. */
export function parseGoal(goal: string, pod: Pick<PodState, 'pod' | 'namespace'>): PodState | undefined {
  if (goal === 'delete') return { ...pod, deleted: true };
  const [, type] = /^condition=([^=]+)(?:=true)?$/i.exec(goal) ?? [];
  const standard = START_CONDITIONS.find((each) => each.toLowerCase() === type?.toLowerCase());
  if (type) return { ...pod, condition: standard ?? type };
  const [, phase] = /^jsonpath=\W*status\.phase\W*=\W*(\w+)/.exec(goal) ?? [];
  const isSetAtStart = /^jsonpath=\W*(spec\.nodeName|status\.(podIP|hostIP|containerStatuses))/.test(goal);
  const state = { ...pod, phase: isSetAtStart ? 'Running' : phase } as PodState;
  return isPodState(state) ? state : undefined;
}

/** Builds the error for a Pod that hasn't reached its state in time. `pod` may not exist yet. */
export function deadlineError(
  state: PodState,
  pod: DeepReadonly<Pod> | undefined,
  { trace, now }: { readonly trace: Trace; readonly now: Micros },
  options: ClusterOptions,
  deadline?: Duration,
): DeadlineError {
  const { namespace = 'default', pod: name } = state;
  const key = `${namespace}/${name}`;
  if (pod && ('deleted' in state || pod.metadata.deletionTimestamp)) {
    const subject = pod.metadata.deletionTimestamp ? `${name} is still Terminating: it` : name;
    return new DeadlineError(`${subject} ${describePendingDeletion(pod, now)}`, [], undefined);
  }
  if (
    !pod &&
    trace.events.some(({ kind, data }) => kind === 'etcd.deleted' && data.key === `/registry/pods/${key}`)
  )
    return new DeadlineError(`The Pod ${name} has been deleted`, [], undefined);
  const last = findExplainingEvent(trace, key);
  const chain = last ? trace.causes(last.id) : [];
  const failedPlugins = last?.kind === 'cycle.failed' ? last.data.plugins : [];
  const customNames = readerCodeOf(options);
  const readerCode = [...failedPlugins, ...chain.map(hookOrPluginOf)].find((by) => customNames.has(by ?? ''));
  return new DeadlineError(explainPod(state, pod, deadline), chain, readerCode);
}

/**
 * Finds the event that best explains a Pod's state: the last scheduling failure if it's unbound, or its last
 * event.
 */
function findExplainingEvent(trace: Trace, key: string): TraceEvent | undefined {
  const about = trace.ofObject(key);
  const bound = about.some(({ kind }) => kind === 'pod.bound');
  return (bound ? undefined : about.findLast(({ kind }) => kind === 'cycle.failed')) ?? about.at(-1);
}

/** The name of the plugin or hook that an event is about. */
const hookOrPluginOf = ({ data }: TraceEvent): string | undefined => {
  const { hook, plugin } = data as { hook?: string; plugin?: string };
  return hook ?? plugin;
};

/** The names of the reader's hooks and plugins. */
function readerCodeOf(options: ClusterOptions): ReadonlySet<string> {
  const { admission = {}, authorizers = [], scheduler = {} } = options;
  const { mutating = [], validating = [], plugins = [] } = admission;
  const scheduling = [...(scheduler.plugins ?? []), ...(scheduler.score ?? [])].map(({ plugin }) => plugin);
  return new Set(
    [...mutating, ...validating, ...plugins, ...authorizers, ...scheduling].map(({ name }) => name),
  );
}

/** Explains why a Pod is still waiting, using the messages in its status. */
function explainPod(state: PodState, pod: DeepReadonly<Pod> | undefined, deadline?: Duration): string {
  const { pod: name } = state;
  const after = deadline === undefined ? '' : ` after ${formatDuration(parseDuration(deadline))}`;
  if (!pod) return `There's still no Pod ${name}${after}`;
  if ('condition' in state && !START_CONDITIONS.includes(state.condition)) {
    const condition = describeCondition(pod, state.condition);
    return condition ? `${name}'s condition ${condition}` : `${name} has no condition ${state.condition}`;
  }
  const { phase = 'Unknown', reason, message } = pod.status;
  if (phase === 'Succeeded' || phase === 'Failed') {
    const why = message ?? reason ?? describeExit(pod);
    return `${name} has ended as ${phase}${why ? `: ${why}` : ''}`;
  }
  const why =
    'phase' in state && phase !== 'Pending'
      ? describeWhyNotEnded(pod, state.phase)
      : describeWhyNotReady(pod);
  return `${name} is still ${phase}${why ? `: ${why}` : after}`;
}

function describeWhyNotReady(pod: DeepReadonly<Pod>): string | undefined {
  const { spec, status } = pod;
  const { conditions, initContainerStatuses = [], containerStatuses = [] } = status;
  if (!spec.nodeName) {
    const { message, reason } = conditions?.find(({ type }) => type === 'PodScheduled') ?? {};
    const scheduler = spec.schedulerName === 'default-scheduler' ? '' : ` ${spec.schedulerName}`;
    return message || reason || `the scheduler${scheduler} hasn't chosen a node`;
  }
  if (containerStatuses.length === 0) return `the kubelet on ${spec.nodeName} hasn't reported on it`;
  // A sidecar runs for as long as the Pod does, so it only holds up the next container until it has started.
  const isStartedSidecar = ({ name, started }: DeepReadonly<ContainerStatus>): boolean =>
    !!started && !!spec.initContainers?.some((each) => each.name === name && each.restartPolicy === 'Always');
  const init = initContainerStatuses.find((each) => !each.ready && !isStartedSidecar(each));
  if (init?.state?.running) return `its init container ${init.name} is still running`;
  const blocker =
    init ??
    containerStatuses.find(({ state, lastState }) => state?.waiting && !lastState?.terminated) ??
    containerStatuses.find(({ state }) => !state?.running);
  return blocker ? describeContainer(blocker) : describeCondition(pod, 'Ready');
}

/** Explains why a Pod that has started isn't in the phase `wanted`. */
function describeWhyNotEnded({ spec, status }: DeepReadonly<Pod>, wanted: string): string | undefined {
  if (wanted !== 'Succeeded' && wanted !== 'Failed') return undefined;
  if (spec.restartPolicy === 'Always' || (spec.restartPolicy === 'OnFailure' && wanted === 'Failed'))
    return `its restartPolicy is ${spec.restartPolicy}, so the kubelet restarts its containers`;
  const unfinished = status.containerStatuses?.filter(({ state }) => state?.terminated?.exitCode !== 0) ?? [];
  const blocker = unfinished.find(({ state }) => !state?.terminated) ?? unfinished[0];
  return blocker && describeContainer(blocker);
}

/** Describes the container that failed, or else the first one. */
function describeExit({ status }: DeepReadonly<Pod>): string | undefined {
  const { initContainerStatuses = [], containerStatuses = [] } = status;
  // Look at init containers last, because a sidecar is killed when the other containers have ended.
  const ended = [...containerStatuses, ...initContainerStatuses.toReversed()].filter(
    ({ state }) => state?.terminated,
  );
  const failed =
    status.phase === 'Failed' ? ended.find(({ state }) => state?.terminated?.exitCode) : ended[0];
  return failed && describeContainer(failed);
}

function describeContainer({
  name,
  state: { waiting, terminated } = {},
}: DeepReadonly<ContainerStatus>): string {
  if (waiting)
    return `container ${name} is waiting: ${[waiting.reason, waiting.message].filter(Boolean).join(': ')}`;
  if (!terminated) return `container ${name} is still running`;
  return `container ${name} exited with code ${terminated.exitCode} (${terminated.reason ?? 'Error'})`;
}

function describeCondition({ status }: DeepReadonly<Pod>, wanted: string): string | undefined {
  const condition = status.conditions?.find(({ type }) => type.toLowerCase() === wanted.toLowerCase());
  return (
    condition &&
    `${condition.type} is ${condition.status}${condition.message ? `: ${condition.message}` : ''}`
  );
}
