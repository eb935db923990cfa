/** Finds how far a scheduled Pod has got on its node (its stage) and why, from its status and events. */
import type { ContainerStatus } from '../../../engine/api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../engine/api/object.ts';
import type { ReadonlyPod } from '../../../engine/plugin-api/scheduling/readonly-pod.ts';
import { conditionOf } from '../../questions/pod-state.ts';
import type { ClusterExport, ExportedObject } from '../cluster-export.ts';
import { clueIn } from '../messages/clues.ts';
import { findMostInformative, findUnresolvedWarning, stageAfter } from '../messages/events.ts';
import { hasFinished, readinessOf } from '../pods.ts';
import { type Clue, clue } from './clue.ts';
import { type Diagnosis, type PodStage, stepOf } from './stages.ts';

type Events = readonly ExportedObject<'events'>[];
type Status = DeepReadonly<ContainerStatus>;

export function diagnose(cluster: ClusterExport, pod: ReadonlyPod): Diagnosis {
  const events = cluster.eventsOf(pod);
  const diagnosis = hasFinished(pod)
    ? diagnoseFinished(pod, events)
    : (diagnoseNode(cluster, pod) ?? diagnoseContainers(pod, events));
  return {
    ...diagnosis,
    clue:
      diagnosis.clue ??
      findMemoryUnitClue(pod, diagnosis) ??
      clueIn(diagnosis.quote) ??
      clueOfExit(diagnosis),
  };
}

/**
 * Detects a memory limit with a wrong or missing unit: `256m` is a quarter of a byte, and `256` is 256 bytes.
 * The API server stores `2000m` as `2`.
 */
function findMemoryUnitClue({ spec }: ReadonlyPod, { stage, container }: Diagnosis): Clue | undefined {
  if (!['sandbox', 'not created', 'not started', 'exited', 'backing off', 'failed'].includes(stage))
    return undefined;
  for (const { name, resources } of [...(spec.initContainers ?? []), ...spec.containers]) {
    const [value, amount, milli] = /^([1-9]\d{0,4})(m?)$/.exec(String(resources?.limits?.['memory'])) ?? [];
    const to = `${amount}${milli || Number(amount) > 32 ? 'Mi' : 'Gi'}`;
    if (value && name === (container ?? name))
      return clue('memory unit', { object: 'container', name, value, to });
  }
  return undefined;
}

function clueOfExit({ exit }: Diagnosis): Clue | undefined {
  if (exit?.reason === 'OOMKilled') return clue('out of memory');
  if (exit?.exitCode === 127) return clue('no command');
  return exit?.exitCode === 0 ? clue('program ended') : undefined;
}

const lastMessage = (events: Events, wanted: RegExp): string | undefined =>
  findMostInformative(events.filter(({ reason = '' }) => wanted.test(reason)))?.message;

const lastFailure = (events: Events): string | undefined =>
  lastMessage(
    events.filter(({ type, message = '' }) => type === 'Warning' && !/^Error: \w+$/.test(message)),
    /Failed$|^ErrImage/,
  );

function diagnoseFinished({ status = {} }: ReadonlyPod, events: Events): Diagnosis {
  const { initContainerStatuses = [], containerStatuses = [], phase, reason, message } = status;
  const failed = [...initContainerStatuses, ...containerStatuses].find(
    ({ state }) => state?.terminated?.exitCode,
  );
  const exit = failed?.state?.terminated;
  return {
    // A Pod only has a reason of its own if the kubelet rejected or evicted it.
    stage: phase === 'Succeeded' ? 'succeeded' : reason ? 'turned away' : 'failed',
    container: failed?.name,
    exit,
    quote: message ?? (exit?.reason === 'StartError' ? lastFailure(events) : undefined),
  };
}

function diagnoseNode(cluster: ClusterExport, { status = {}, spec }: ReadonlyPod): Diagnosis | undefined {
  const node = cluster.get('nodes', spec.nodeName ?? '');
  const isReady = readinessOf(node);
  if (isReady === 'Unknown' || status.reason === 'NodeLost')
    return { stage: 'silent node', clue: clue('node not ready') };
  if (status.containerStatuses?.length || status.initContainerStatuses?.length || status.phase === 'Running')
    return undefined;
  if (isReady === 'False') return { stage: 'unready node', clue: clue('node not ready') };
  if (node || cluster.lacks('nodes')) return { stage: 'unreported' };
  return { stage: 'no node', clue: clue('no node', { name: spec.nodeName }) };
}

const isStarting = ({ state }: Status): boolean =>
  ['ContainerCreating', 'PodInitializing'].includes(state?.waiting?.reason ?? '');

function diagnoseContainers(pod: ReadonlyPod, events: Events): Diagnosis {
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  const isSidecar = ({ name }: Status): boolean =>
    pod.spec.initContainers?.find((each) => each.name === name)?.restartPolicy === 'Always';
  const init = initContainerStatuses.find(
    (each) => !(isSidecar(each) ? each.started : each.ready || each.state?.terminated?.exitCode === 0),
  );
  const unready = [...containerStatuses, ...initContainerStatuses.filter(isSidecar)].filter(
    ({ ready }) => !ready,
  );
  const status = init ?? unready.find((each) => !each.state?.running && !isStarting(each)) ?? unready[0];
  if (!status) return diagnoseRunning(pod, events);
  if (isStarting(status)) return diagnoseStarting(pod, events);
  const relevantEvents = events.filter(
    ({ involvedObject: { fieldPath } }) => !fieldPath || fieldPath.endsWith(`{${status.name}}`),
  );
  const container = { container: status.name, isInit: init !== undefined };
  if (!status.state?.running) return { ...container, ...diagnoseNotRunning(status, relevantEvents) };
  if (init && !isSidecar(init)) return { ...container, stage: 'initializing' };
  const quote = lastMessage(relevantEvents, /Unhealthy/);
  // Fall back to the event's message, because `kubectl describe` doesn't show `started`.
  const hasStarted = status.started ?? !quote?.startsWith('Startup');
  return { ...container, stage: hasStarted ? 'readiness probe' : 'startup probe', quote };
}

function diagnoseRunning(pod: ReadonlyPod, events: Events): Diagnosis {
  const gate = pod.spec.readinessGates?.find(
    (each) => conditionOf(pod, each.conditionType)?.status !== 'True',
  );
  const ready = conditionOf(pod, 'Ready');
  if (gate)
    return {
      stage: 'unready',
      quote: ready?.message,
      clue: clue('readiness gate', { value: gate.conditionType }),
    };
  // The kubelet adds a message when it marks a Pod as not ready. Without one, it was the node controller.
  if (ready?.status === 'False' && ready.message) return { stage: 'unready', quote: ready.message };
  if (ready?.status === 'False')
    return {
      stage: 'unready node',
      quote: lastMessage(events, /NodeNotReady/),
      clue: clue('node not ready'),
    };
  const status = pod.status?.containerStatuses?.find((each) => each.restartCount > 0);
  const exit = status?.lastState?.terminated;
  if (!status || !exit) return { stage: 'ready' };
  const quote = lastMessage(events, /Killing/);
  return { stage: 'restarted', container: status.name, restarts: status.restartCount, exit, quote };
}

function diagnoseNotRunning({ state, lastState }: Status, events: Events): Diagnosis {
  const { reason = '', message } = state?.waiting ?? {};
  const quote = lastFailure(events) ?? message;
  if (reason === 'ErrImageNeverPull') return { stage: 'not pulled', quote, clue: clue('never pulled') };
  if (reason === 'InvalidImageName') return { stage: 'not pulled', quote, clue: clue('invalid image') };
  if (/Image|Registry|Signature/.test(reason)) return { stage: 'not pulled', quote };
  if (/Create/.test(reason)) return { stage: 'not created', quote: message ?? quote };
  const exit = state?.terminated ?? lastState?.terminated;
  const hasRun = exit ? exit.reason !== 'StartError' : reason === 'CrashLoopBackOff';
  if (!hasRun || /^RunContainer|Hook/.test(reason)) return { stage: 'not started', quote };
  if (state?.terminated) return { stage: 'exited', exit };
  return { stage: 'backing off', exit, quote: lastMessage(events, /Killing/) };
}

const startupStages: readonly (PodStage | undefined)[] = [
  'volume',
  'sandbox',
  'network',
  'pulling',
  'pulled',
  'created',
  'past start',
];

/**
 * Finds the stage of a Pod that's still starting from its events, because its status stays
 * `ContainerCreating` from mounting the volumes until the container has started.
 */
function diagnoseStarting(pod: ReadonlyPod, events: Events): Diagnosis {
  const hasSandbox = conditionOf(pod, 'PodReadyToStartContainers')?.status === 'True';
  const ahead = startupStages.filter((stage) => !hasSandbox || stepOf(stage) >= 19);
  const relevantEvents = events.filter(
    (each) => ahead.includes(stageAfter(each)) || each.reason === 'SuccessfulAttachVolume',
  );
  const event =
    findUnresolvedWarning(relevantEvents) ??
    relevantEvents.findLast((each) => stageAfter(each) !== 'scheduled');
  const stage = stageAfter(event) ?? (hasSandbox ? 'before image' : 'before sandbox');
  return { stage: stage === 'past start' ? 'started' : stage, quote: event?.message };
}
