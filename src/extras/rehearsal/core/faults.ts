/**
 * Diagnoses an event that ended badly, such as a stuck rollout: finds the cause, the manifest fields behind
 * it, and possible remedies.
 */

import { labelSelector } from '@one-pod/simulator/api/selectors.ts';
import type { PodDisruptionBudget } from '#engine';
import type { FieldPlace } from '../../../explain/manifest/lines.ts';
import { findWellFormed, namespaceOf } from '../../../explain/manifest/templates.ts';
import { workloadKey } from '../../../explain/questions/fleet.ts';
import { type Cause, createCause, describeWithBestFix } from '../../../explain/why/causes/cause.ts';
import { code, count } from '../../../explain/words.ts';
import { formatClusterTime } from '../../../runtime/format-time.ts';
import { deadEndOf, type PlayedEvent } from './events.ts';
import type { RehearsalFault } from './fault.ts';
import { hasDeadRoute, hasEarlyPod, hasOutage, microsWhile } from './measures.ts';
import { findImpatientProbe, readyTooEarlyFault } from './probe-faults.ts';
import * as remedies from './remedies.ts';
import { field, strategyPathOf } from './remedies.ts';
import { hasLastingVolume, sharesFolder } from './volumes.ts';

const replicasOf = ({ subject }: PlayedEvent): FieldPlace =>
  subject.autoscaler
    ? field(subject.autoscaler[1], 'spec.minReplicas')
    : field(subject.document, 'spec.replicas');

export function findFault(played: PlayedEvent): RehearsalFault | undefined {
  const { ending, event, stage, subject, snapshots } = played;
  if (ending === 'stuck' && stage.killedByProbe(subject)) return findImpatientProbe(played);
  if (ending === 'unreachable') return diagnoseUnreachable(played);
  if (ending === 'stuck') return diagnoseStuck(played);
  if (ending === 'blocked') return diagnoseBlockedDrain(played);
  const isEarly = stage.plan.setup.startSeconds > 0 && microsWhile(snapshots, hasEarlyPod) > 0;
  if (
    isEarly &&
    (ending === 'loses-requests' || (ending === 'outage' && microsWhile(snapshots, hasOutage) === 0))
  )
    return blameUnreadyAddresses(played, readyTooEarlyFault(played));
  if (ending === 'loses-requests')
    return blameUnreadyAddresses(
      played,
      stage.desiredReplicas(subject) === 1
        ? quietFault('race', 'A rollout can lose a few requests.')
        : diagnoseShutdownRace(played),
    );
  const isDown = ending === 'never-recovers' || (ending === 'outage' && event !== 'rollout');
  if (isDown && stage.plan.setup.nodes === 1)
    return quietFault('one node', 'With one node, its Pods have nowhere else to go.');
  if (ending === 'never-recovers') return diagnoseNoRecovery(played);
  if (ending !== 'outage') return undefined;
  if (event === 'rollout' && (subject.kind === 'Deployment' || stage.desiredReplicas(subject) > 1))
    return diagnoseRolloutOutage(played);
  if (stage.desiredReplicas(subject) === 1)
    return quietFault('one replica', 'With one replica, it has an outage whenever its Pod has to go.');
  return event === 'drain' ? diagnoseDrainOutage(played) : diagnoseColocatedPods(played);
}

const quietFault = (id: string, title: string): RehearsalFault => ({
  id,
  rank: 'quiet',
  title,
  text: '',
  step: 28,
  places: [],
  remedies: [],
});

/**
 * Converts a diagnosed cause to a fault. Includes the suggested fix only for a mistake in the manifest,
 * because advice such as "add a node" is about our simulated cluster.
 */
function faultFrom(cause: Cause, rank: RehearsalFault['rank']): RehearsalFault {
  const { kind, title, step, places, blame, quote = '' } = cause;
  const serverMessage = step < 12 ? ` The API server says: ${code(quote.replace(/.*forbidden: /, ''))}.` : '';
  const text = blame === 'mistake' && kind !== 'attached elsewhere' ? describeWithBestFix(cause) : cause.text;
  return {
    id: kind,
    rank,
    title: `${title}.`,
    text: text + serverMessage,
    step,
    places: places.toReversed(),
    remedies: [],
  };
}

function diagnoseUnreachable({ stage, subject }: PlayedEvent): RehearsalFault | undefined {
  const end = deadEndOf(stage, subject);
  if (!end) return undefined;
  const [{ document }] = end.places;
  const [service] = subject.services.find(([, index]) => index === document) ?? [];
  const ofPort = service ? remedies.targetProbedPort(subject, service, document) : [];
  const candidates =
    end.kind === 'not selected'
      ? remedies.selectPods(stage.plan, subject, field(document, 'spec.selector'))
      : ofPort;
  return { ...faultFrom(end, 'fatal'), remedies: candidates };
}

/**
 * Returns warnings for mismatches between objects (such as a selector that matches no Pod) that didn't cause
 * the event's outcome. Those that belong to no workload go to the first one.
 */
export function findMismatchWarnings({
  stage,
  subject,
  event,
  ending,
  cause,
}: PlayedEvent): RehearsalFault[] {
  const { mismatches, allSubjects: subjects } = stage.plan;
  const blamed = ending === 'unreachable' ? deadEndOf(stage, subject) : cause;
  return mismatches.flatMap((each, index) => {
    const owner = subjects.find(({ document }) => document === each.workload) ?? subjects[0];
    // Report a PodDisruptionBudget's mismatch (step 28) with the drain, unless the drain's outage already
    // names that budget.
    const isDue = each.step === 28 ? event === 'drain' && ending !== 'outage' : event === 'start';
    if (owner !== subject || !isDue || each.blame !== 'mistake' || each.places === blamed?.places) return [];
    return { ...faultFrom(each, 'depends'), id: `${each.kind} ${code(index)}` };
  });
}

function diagnoseStuck(played: PlayedEvent): RehearsalFault {
  const { subject, event } = played;
  const diagnosis = played.cause ?? createCause({ step: 23, title: "The Pods don't all get ready" });
  const { text, places, ...fault } = faultFrom(diagnosis, 'fatal');
  const isRollout = event === 'rollout';
  const canReorder = isRollout && subject.kind !== 'StatefulSet';
  const isSingle = played.stage.desiredReplicas(subject) === 1;
  return {
    ...fault,
    text: canReorder ? `An old Pod only goes once a new one is ready. ${text}` : text,
    step: isRollout ? 27 : fault.step,
    places: [
      replicasOf(played),
      ...(isRollout ? [field(subject.document, strategyPathOf(subject))] : []),
      ...places,
    ],
    remedies: !canReorder
      ? []
      : isSingle && subject.kind === 'Deployment'
        ? [remedies.stopOnlyPodFirst(subject)]
        : [remedies.removeOldPodFirst(subject)],
  };
}

/**
 * Returns the manifest's PodDisruptionBudgets in the workload's namespace, with their status from the
 * cluster.
 */
function budgetsOf({ stage, subject }: PlayedEvent) {
  return findWellFormed(stage.plan.manifest.objects, 'PodDisruptionBudget').flatMap(([written, document]) => {
    const budget = stage.watch
      .list<PodDisruptionBudget>(written.kind)
      .find((each) => workloadKey(each) === workloadKey(written));
    if (!budget || namespaceOf(written) !== subject.namespace) return [];
    const limits = [field(document, 'spec.minAvailable'), field(document, 'spec.maxUnavailable')];
    return [
      { budget, document, limits, selects: labelSelector(budget.spec?.selector).matches(subject.labels) },
    ];
  });
}

function diagnoseBlockedDrain(played: PlayedEvent): RehearsalFault {
  const { subject, stage } = played;
  const common = { rank: 'fatal', step: 28 } as const;
  if (subject.kind === 'Pod')
    return {
      ...common,
      id: 'bare',
      title: 'No controller would replace this Pod.',
      text: "kubectl won't drain its node without `--force`, and then the Pod is gone for good.",
      places: [field(subject.document, 'kind')],
      remedies: [],
    };
  const budgets = budgetsOf(played).filter(({ selects }) => selects);
  const [first] = budgets;
  if (!first) return { ...diagnoseStuck(played), title: "A Pod doesn't leave its node.", step: 28 };
  if (budgets.some(({ budget }) => budget !== first.budget))
    return {
      ...common,
      id: 'budgets',
      title: `${budgets.length} budgets select the same Pods.`,
      text: 'The API server refuses to evict a Pod that has more than one budget. Keep one of them.',
      places: budgets.map(({ document }) => field(document, 'spec.selector')),
      remedies: [],
    };
  const { currentHealthy = 0, desiredHealthy = 0 } = first.budget.status ?? {};
  const { minAvailable, maxUnavailable } = first.budget.spec ?? {};
  const hasNumber = (minAvailable ?? maxUnavailable) !== undefined;
  const obstacle = hasNumber && played.cause ? faultFrom(played.cause, 'fatal') : undefined;
  const isSingle = stage.desiredReplicas(subject) === 1;
  const second = isSingle && hasNumber ? remedies.addSecondReplica(subject) : [];
  const looser = remedies.allowOneDisruption(subject, first.document);
  return {
    ...common,
    id: 'budget',
    title: hasNumber
      ? `The budget needs ${count(desiredHealthy, 'ready Pod')}, and you have ${currentHealthy}.`
      : 'The budget sets neither minAvailable nor maxUnavailable.',
    text: obstacle
      ? `The drain waits for a replacement that can't start. ${obstacle.title} ${obstacle.text}`
      : `So it refuses every eviction, and the node can't be emptied for an upgrade.${isSingle ? ' With one replica, a drain can only finish if the budget allows an outage.' : ''}`,
    places: [replicasOf(played), ...first.limits, ...(obstacle?.places ?? [])],
    remedies: [...second, ...looser],
    needsMorePods: minAvailable && minAvailable !== '100%' ? { budget: first.budget } : undefined,
  };
}

function diagnoseRolloutOutage(played: PlayedEvent): RehearsalFault {
  const { subject } = played;
  const isRecreate =
    (subject.workload.spec as { strategy?: { type?: string } }).strategy?.type === 'Recreate';
  const isSingle = played.stage.desiredReplicas(subject) === 1;
  const hasPort =
    subject.services.length > 0 || subject.containers.some(({ container }) => container.ports?.length);
  // Treat the outage as minor if it's unavoidable (a disk or a device) or affects no clients (no port).
  if (isSingle && (sharesFolder(subject) || remedies.deviceOf(subject) || !hasPort))
    return quietFault('one replica', 'With one replica, it has an outage whenever its Pod has to go.');
  return {
    id: 'strategy',
    rank: 'outage',
    title: isRecreate
      ? '`Recreate` stops every old Pod first.'
      : 'The strategy lets every Pod be unavailable at once.',
    text: `No old Pod is left by the time a new one is ready.${remedies.stopsFirst(subject) ? ` That's the right choice if two ${isSingle ? 'copies' : 'versions'} of your app must not run at once.` : ''}`,
    step: 27,
    places: [replicasOf(played), field(subject.document, strategyPathOf(subject))],
    remedies: remedies.startNewPodFirst(subject),
    needsMorePods: isRecreate ? undefined : {},
  };
}

function diagnoseDrainOutage(played: PlayedEvent): RehearsalFault {
  const { subject } = played;
  const budgets = budgetsOf(played);
  const ownBudget = budgets.find(({ selects }) => selects);
  const idle = budgets.find(({ budget }) => !budget.status?.expectedPods);
  const common = {
    id: 'unprotected',
    rank: 'outage',
    step: 28,
    text: 'If nodes are drained without a pause, the last ready Pod goes before any replacement is ready.',
  } as const;
  if (ownBudget)
    return {
      ...common,
      title: 'The budget lets every Pod go.',
      places: [replicasOf(played), ...ownBudget.limits],
      remedies: remedies.allowOneDisruption(subject, ownBudget.document),
    };
  if (!idle)
    return {
      ...common,
      title: 'No budget makes the drain wait.',
      places: [replicasOf(played)],
      remedies: remedies.addBudget(played.stage.plan, subject),
    };
  return {
    ...common,
    title: `The budget ${code(idle.budget.metadata.name)} selects no Pod.`,
    places: [field(subject.document, 'spec.template.metadata.labels'), field(idle.document, 'spec.selector')],
    remedies: remedies.selectPods(
      played.stage.plan,
      subject,
      field(idle.document, 'spec.selector.matchLabels'),
    ),
    idleBudget: idle.budget.metadata.name,
  };
}

function diagnoseColocatedPods(played: PlayedEvent): RehearsalFault {
  const { subject } = played;
  return {
    id: 'together',
    rank: 'outage',
    title: 'All the Pods are on one node.',
    text: 'They go down together, and by default Kubernetes waits five minutes before it replaces them.',
    step: 28,
    places: [
      replicasOf(played),
      subject.at('affinity'),
      subject.at('nodeSelector'),
      subject.at('nodeName'),
      subject.at('volumes'),
    ],
    remedies: remedies.spreadOut(subject),
  };
}

function diagnoseNoRecovery(played: PlayedEvent): RehearsalFault {
  const { subject, stage } = played;
  const isDown = hasOutage(stage.fleetOf(subject));
  if (subject.kind === 'StatefulSet') {
    const hasDisk = hasLastingVolume(subject);
    return {
      id: 'stateful',
      needsMorePods: {},
      rank: isDown ? 'outage' : 'quiet',
      title: "A StatefulSet's Pod on a dead node isn't replaced until you step in.",
      text: `If the node is off for good, delete its Node, give it the taint \`node.kubernetes.io/out-of-service\`, or delete the Pod with \`--force\`.${hasDisk ? ' With a zonal disk, the new Pod also needs another node in that zone.' : ''}`,
      step: 28,
      places: [field(subject.document, 'kind'), replicasOf(played)],
      remedies: [],
    };
  }
  if (subject.kind === 'Pod') return quietFault('bare', 'Nothing replaces a bare Pod.');
  const obstacle =
    played.cause && played.cause.kind !== 'node not ready' ? faultFrom(played.cause, 'outage') : undefined;
  return {
    id: 'stranded',
    rank: 'outage',
    title: obstacle?.title ?? "The dead node's Pods are never evicted.",
    text: obstacle?.text ?? "They tolerate a node that's unreachable, so nothing replaces them.",
    step: 28,
    places: obstacle?.places ?? [subject.at('tolerations')],
    remedies: [],
  };
}

function diagnoseShutdownRace({ subject, snapshots }: PlayedEvent): RehearsalFault {
  const window = `In this run, that added up to ${formatClusterTime(microsWhile(snapshots, hasDeadRoute))}.`;
  const apps = subject.containers.filter(({ isInit }) => !isInit);
  const places = apps.flatMap(({ place }) =>
    [['name'], ['lifecycle', 'preStop']].map((path) => ({ ...place, path: [...place.path, ...path] })),
  );
  return {
    id: 'race',
    rank: 'depends',
    title: 'The app stops listening before the Service stops using it.',
    text: `SIGTERM gets there before every node has removed its rule for the Pod. ${window}`,
    step: 25,
    places: [...places, subject.at('terminationGracePeriodSeconds')],
    remedies: [remedies.addPreStopSleep(subject)],
  };
}

/**
 * Replaces `fault` with one that blames `publishNotReadyAddresses`, if a Service sets it. Neither a probe nor
 * a hook can help then.
 */
function blameUnreadyAddresses({ subject }: PlayedEvent, fault: RehearsalFault): RehearsalFault {
  const service = subject.services.find(
    ([{ spec }]) => spec?.publishNotReadyAddresses && spec.clusterIP !== 'None',
  );
  if (!service) return fault;
  return {
    id: 'unready addresses',
    rank: fault.rank,
    title: '`publishNotReadyAddresses` keeps starting and stopping Pods in the Service.',
    text: `So ${code(service[0].metadata.name)} sends requests to Pods that aren't listening. That's fine if the Pods only use this Service to find each other.`,
    step: 24,
    places: [field(service[1], 'spec.publishNotReadyAddresses')],
    remedies: [],
  };
}
