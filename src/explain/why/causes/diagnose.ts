/**
 * Finds how far a scheduled Pod has got on its node (its stage) and why, from its status and events. These
 * can come from a real cluster's export, or from a run (see diagnose-run.ts).
 */
import type { ContainerStatus } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { DeepReadonly } from '@one-pod/simulator/api/object.ts';
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { conditionOf } from '../../questions/pod-state.ts';
import type { ClusterExport, ExportedObject } from '../cluster-export.ts';
import { clueIn } from '../messages/clues.ts';
import { findMostInformative, findUnresolvedWarning, stageAfter } from '../messages/events.ts';
import { containerOf, hasFinished, readinessOf } from '../pods.ts';
import { type Clue, clue } from './clue.ts';
import { type Diagnosis, type PodStage, stepOf, wasKilled } from './stages.ts';

type Events = readonly ExportedObject<'events'>[];
type Status = DeepReadonly<ContainerStatus>;

/** Returns the main diagnosis of an exported Pod. */
export function diagnose(cluster: ClusterExport, pod: ReadonlyPod): Diagnosis {
  const node = cluster.get('nodes', pod.spec.nodeName ?? '');
  const readiness = node || cluster.lacks('nodes') ? readinessOf(node) : 'Missing';
  return listDiagnoses(pod, cluster.eventsOf(pod), readiness)[0] ?? { stage: 'ready' };
}

/**
 * Diagnoses a Pod and each of its containers, with the main diagnosis first. A healthy, running Pod has none.
 * @param nodeReadiness the status of the node's `Ready` condition, or `Missing` if there's no such node
 */
export function listDiagnoses(pod: ReadonlyPod, events: Events, nodeReadiness?: string): Diagnosis[] {
  const diagnoses = hasFinished(pod)
    ? diagnoseFinished(pod, events)
    : [diagnoseNode(pod, nodeReadiness), ...diagnoseContainers(pod, events)];
  return diagnoses.flatMap((diagnosis) => (diagnosis ? addClue(pod, diagnosis) : []));
}

function addClue(pod: ReadonlyPod, diagnosis: Diagnosis): Diagnosis {
  return {
    ...diagnosis,
    previous: diagnosis.previous && addClue(pod, diagnosis.previous),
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
function findMemoryUnitClue(
  { metadata, spec }: ReadonlyPod,
  { stage, container }: Diagnosis,
): Clue | undefined {
  if (!['sandbox', 'not created', 'not started', 'exited', 'backing off', 'failed'].includes(stage))
    return undefined;
  const wholePod = { name: metadata.name, resources: spec.resources };
  for (const { name, resources } of [...(spec.initContainers ?? []), ...spec.containers, wholePod]) {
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

const eventsOf = ({ name }: Status, events: Events): Events =>
  events.filter(({ involvedObject: { fieldPath } }) => !fieldPath || fieldPath.endsWith(`{${name}}`));

const isSidecar = ({ name }: Status, pod: ReadonlyPod): boolean =>
  !pod.spec.containers.some((each) => each.name === name) &&
  containerOf(pod, name)?.restartPolicy === 'Always';

/** Returns a container's last exit, with the message that says why it didn't start, or why it was killed. */
function explainExit(status: Status, podEvents: Events): Pick<Diagnosis, 'container' | 'exit' | 'quote'> {
  const exit = status.state?.terminated ?? status.lastState?.terminated;
  const events = eventsOf(status, podEvents);
  const kill = events.findLast(({ message }) => wasKilled({ clue: clueIn(message) }));
  // The kernel's kill has no event, so any event is about an earlier run.
  const quote = exit?.reason === 'OOMKilled' ? undefined : kill?.message;
  return {
    container: status.name,
    exit,
    quote: exit?.reason === 'StartError' ? (lastFailure(events) ?? exit.message) : quote,
  };
}

const diagnoseRestart = (status: Status, events: Events): Diagnosis | undefined =>
  status.lastState?.terminated && {
    stage: 'restarted',
    restarts: status.restartCount,
    ...explainExit({ ...status, state: {} }, events),
  };

/**
 * Finds the probe that ended a Pod. If no container would be left, the kubelet stops the whole Pod, and its
 * event only says "Stopping container". That event comes right after the probe's last failure.
 */
function findFatalProbe(events: Events): Pick<Diagnosis, 'clue' | 'quote'> | undefined {
  const stop = events.findLast(({ reason }) => reason === 'Killing');
  const { message: quote, lastTimestamp } =
    events.findLast(({ message = '' }) => /^(?:Liveness|Startup) probe failed/.test(message)) ?? {};
  if (!stop || !quote || Date.parse(`${stop.lastTimestamp}`) - Date.parse(`${lastTimestamp}`) > 5_000)
    return undefined;
  return { quote, clue: clue('killed by probe', { field: `${quote.split(' ')[0]?.toLowerCase()}Probe` }) };
}

function diagnoseFinished(pod: ReadonlyPod, events: Events): (Diagnosis | undefined)[] {
  const { initContainerStatuses = [], containerStatuses = [], phase, reason, message } = pod.status ?? {};
  // The kubelet stops the sidecars of a Pod that has finished, so their last exits don't count.
  const sidecars = initContainerStatuses.filter((status) => isSidecar(status, pod));
  const failed = [...initContainerStatuses, ...containerStatuses].flatMap((status): Diagnosis[] => {
    if (!status.state?.terminated || sidecars.includes(status)) return [];
    const ending = {
      ...explainExit(status, events),
      ...(!reason && findFatalProbe(eventsOf(status, events))),
    };
    // A killed program may exit with 0, as nginx does. After a restart, the kill may be an earlier run's.
    const hasFailed = ending.exit?.exitCode || (ending.quote && !status.restartCount);
    return hasFailed ? [{ stage: 'failed', ...ending, quote: message ?? ending.quote }] : [];
  });
  // A Pod only has a reason of its own if the kubelet rejected or evicted it.
  if (reason && phase === 'Failed') return [{ ...failed[0], stage: 'turned away', quote: message }];
  const end: Diagnosis = { stage: phase === 'Succeeded' ? 'succeeded' : 'failed', quote: message };
  return [...(failed.length > 0 ? failed : [end]), ...sidecars.map((each) => diagnoseRestart(each, events))];
}

function diagnoseNode({ status = {}, spec }: ReadonlyPod, isReady?: string): Diagnosis | undefined {
  if (isReady === 'Unknown' || status.reason === 'NodeLost')
    return { stage: 'silent node', clue: clue('node not ready') };
  if (status.containerStatuses?.length || status.initContainerStatuses?.length || status.phase === 'Running')
    return undefined;
  if (isReady === 'False') return { stage: 'unready node', clue: clue('node not ready') };
  if (isReady !== 'Missing') return { stage: 'unreported' };
  return { stage: 'no node', clue: clue('no node', { name: spec.nodeName }) };
}

const isStarting = ({ state }: Status): boolean =>
  ['ContainerCreating', 'PodInitializing'].includes(state?.waiting?.reason ?? '');

function diagnoseContainers(pod: ReadonlyPod, events: Events): (Diagnosis | undefined)[] {
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  const init = initContainerStatuses.find(
    (each) => !(isSidecar(each, pod) ? each.started : each.ready || each.state?.terminated?.exitCode === 0),
  );
  const lasting = [...containerStatuses, ...initContainerStatuses.filter((each) => isSidecar(each, pod))];
  const unready = lasting.filter(({ ready }) => !ready);
  const stopped = unready.filter((each) => !each.state?.running && !isStarting(each));
  const ranked = [...new Set([...(init ? [init] : []), ...stopped, ...unready])];
  return [
    ...ranked.map((status) => diagnoseUnready(pod, status, status === init, events)),
    ranked.length === 0 ? diagnoseRunning(pod, events) : undefined,
    ...lasting.filter(({ ready }) => ready).map((status) => diagnoseRestart(status, events)),
  ];
}

function diagnoseUnready(pod: ReadonlyPod, status: Status, isInit: boolean, events: Events): Diagnosis {
  if (isStarting(status)) return diagnoseStarting(pod, events);
  const relevantEvents = eventsOf(status, events);
  if (!status.state?.running)
    return { container: status.name, isInit, ...diagnoseNotRunning(status, relevantEvents) };
  const container = { container: status.name, isInit, previous: diagnoseRestart(status, events) };
  if (isInit && !isSidecar(status, pod)) return { ...container, stage: 'initializing' };
  const quote = lastMessage(relevantEvents, /Unhealthy/);
  // Fall back to the event's message, because `kubectl describe` doesn't show `started`.
  const hasStarted = status.started ?? !quote?.startsWith('Startup');
  return { ...container, stage: hasStarted ? 'readiness probe' : 'startup probe', quote };
}

function diagnoseRunning(pod: ReadonlyPod, events: Events): Diagnosis | undefined {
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
  if (ready?.status !== 'False') return undefined;
  return { stage: 'unready node', quote: lastMessage(events, /NodeNotReady/), clue: clue('node not ready') };
}

function diagnoseNotRunning(status: Status, events: Events): Diagnosis {
  const { reason = '', message } = status.state?.waiting ?? {};
  const quote = lastFailure(events) ?? message;
  if (reason === 'ErrImageNeverPull') return { stage: 'not pulled', quote, clue: clue('never pulled') };
  if (reason === 'InvalidImageName') return { stage: 'not pulled', quote, clue: clue('invalid image') };
  if (/Image|Registry|Signature/.test(reason)) return { stage: 'not pulled', quote };
  if (/Create/.test(reason)) return { stage: 'not created', quote: message ?? quote };
  const ending = explainExit(status, events);
  const hasRun = ending.exit ? ending.exit.reason !== 'StartError' : reason === 'CrashLoopBackOff';
  if (!hasRun || /^RunContainer|Hook/.test(reason))
    return { stage: 'not started', quote: ending.quote ?? quote };
  return { stage: status.state?.terminated ? 'exited' : 'backing off', ...ending };
}

const startupStages: readonly (PodStage | undefined)[] = [
  'volume',
  'sandbox',
  'network',
  'pulling',
  'not pulled',
  'pulled',
  'error',
  'created',
  'not started',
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
  const [, container] =
    (event?.type === 'Warning' && /\{(.+)\}/.exec(event.involvedObject.fieldPath ?? '')) || [];
  return { stage: stage === 'past start' ? 'started' : stage, container, quote: event?.message };
}
