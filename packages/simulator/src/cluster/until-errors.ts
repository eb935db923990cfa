/** The errors of `cluster.until`, for an invalid state or a missed deadline. This file loads on demand. */

import type { Pod } from '../api/generated/core-v1.ts';
import type { DeepReadonly } from '../api/object.ts';
import type { Displayable, View } from '../display/display.ts';
import { type Duration, formatDuration, parseDuration } from '../sim/time.ts';
import type { TraceEvent } from '../trace/events.ts';
import { formatEvent } from '../trace/text.ts';
import type { Trace } from '../trace/trace.ts';
import type { ClusterOptions } from './options.ts';
import type { PodState } from './until.ts';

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

/** Builds the error for a Pod that hasn't reached its state in time. `pod` may not exist yet. */
export function deadlineError(
  { namespace = 'default', pod: name }: PodState,
  pod: DeepReadonly<Pod> | undefined,
  trace: Trace,
  options: ClusterOptions,
  deadline?: Duration,
): DeadlineError {
  const last = findExplainingEvent(trace, `${namespace}/${name}`);
  const chain = last ? trace.causes(last.id) : [];
  const failedPlugins = last?.kind === 'cycle.failed' ? last.data.plugins : [];
  const customNames = readerCodeOf(options);
  const readerCode = [...failedPlugins, ...chain.map(hookOrPluginOf)].find((by) => customNames.has(by ?? ''));
  return new DeadlineError(explainPod(name, pod, deadline), chain, readerCode);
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
function explainPod(name: string, pod: DeepReadonly<Pod> | undefined, deadline?: Duration): string {
  const after = deadline === undefined ? '' : ` after ${formatDuration(parseDuration(deadline))}`;
  if (!pod) return `There's still no Pod ${name}${after}`;
  const phase = pod.metadata.deletionTimestamp ? 'Terminating' : (pod.status.phase ?? 'Unknown');
  const why = describeWaitReason(pod);
  return `${name} is still ${phase}${why ? `: ${why}` : after}`;
}

function describeWaitReason(pod: DeepReadonly<Pod>): string | undefined {
  const scheduled = pod.status.conditions?.find((condition) => condition.type === 'PodScheduled');
  if (scheduled?.status === 'False') return scheduled.message || scheduled.reason;
  if (!pod.spec.nodeName) return "the scheduler hasn't chosen a node";
  for (const { name, ready, state } of pod.status.initContainerStatuses ?? []) {
    if (!ready && state?.running) return `its init container ${name} is still running`;
  }
  const statuses = [...(pod.status.initContainerStatuses ?? []), ...(pod.status.containerStatuses ?? [])];
  for (const container of statuses.filter(({ ready }) => !ready)) {
    const waiting = container.state?.waiting;
    if (waiting)
      return `container ${container.name} is waiting: ${[waiting.reason, waiting.message].filter(Boolean).join(': ')}`;
    const ended = container.state?.terminated;
    if (ended)
      return `container ${container.name} exited with code ${ended.exitCode} (${ended.reason ?? 'Error'})`;
  }
  const notReady = pod.status.conditions?.find((condition) => condition.status !== 'True');
  return notReady
    ? `${notReady.type} is ${notReady.status}${notReady.message ? `: ${notReady.message}` : ''}`
    : undefined;
}
