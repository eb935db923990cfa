/** Finds the cause of an event's ending, the fields behind it, and what might help. */
import type { PodDisruptionBudget } from '#engine';
import { labelSelector } from '../../engine/api/selectors.ts';
import { timeWords } from '../../runtime/time-words.ts';
import type { Place } from '../manifest/lines.ts';
import { namespaceOf, wellFormed } from '../manifest/templates.ts';
import { workloadKey } from '../questions/fleet.ts';
import { code, count } from '../words.ts';
import { deadEndOf, type Played } from './events.ts';
import { hasDeadRoute, microsWhile } from './measures.ts';
import { obstacleOf } from './obstacles.ts';
import type { Autoscaler } from './plan.ts';
import * as remedies from './remedies.ts';
import { field, type Remedy, strategyOf } from './remedies.ts';
import type { Finding } from './report.ts';

export interface Fault extends Pick<Finding, 'id' | 'rank' | 'title' | 'text' | 'step'> {
  readonly places: readonly Place[];
  readonly remedies: readonly Remedy[];
}

const replicasOf = ({ subject }: Played): Place =>
  subject.autoscaler
    ? field(subject.autoscaler[1], 'spec.minReplicas')
    : field(subject.document, 'spec.replicas');

export function faultOf(played: Played): Fault | undefined {
  const { ending, event, stage, subject } = played;
  if (ending === 'unreachable') return unreachable(played);
  if (ending === 'stuck') return stuck(played);
  if (ending === 'blocked') return blocked(played);
  if (ending === 'loses-requests')
    return stage.wanted(subject) === 1 ? quiet('race', 'A rollout can lose a few requests.') : losing(played);
  const isDown = ending === 'never-recovers' || (ending === 'outage' && event !== 'rollout');
  if (isDown && stage.plan.setup.nodes === 1)
    return quiet('one node', 'With one node, its Pods have nowhere else to go.');
  if (ending === 'never-recovers') return lost(played);
  if (ending !== 'outage') return undefined;
  if (event === 'rollout' && (subject.kind === 'Deployment' || stage.wanted(subject) > 1))
    return allAtOnce(played);
  if (stage.wanted(subject) === 1)
    return quiet('one replica', 'With one replica, it has an outage whenever its Pod has to go.');
  return event === 'drain' ? unprotected(played) : together(played);
}

const quiet = (id: string, title: string): Fault => ({
  id,
  rank: 'quiet',
  title,
  text: '',
  step: 28,
  places: [],
  remedies: [],
});

function unreachable({ stage, subject }: Played): Fault | undefined {
  const end = deadEndOf(stage, subject);
  if (!end) return undefined;
  const { service, document, port } = end;
  const name = code(service.metadata.name);
  const common = { rank: 'fatal', step: 24 } as const;
  if (port === undefined)
    return {
      ...common,
      id: `selector ${name}`,
      title: `The Service ${name} selects no Pod.`,
      text: "A Pod has to be in the Service's namespace, and have every label in its selector.",
      places: [
        { ...subject.at(), path: [...subject.at().path.slice(0, -1), 'metadata', 'labels'] },
        field(document, 'spec.selector'),
      ],
      remedies: [remedies.selectPods(subject, document, 'spec.selector')],
    };
  const { port: own, targetPort = own } = service.spec?.ports?.[port] ?? {};
  return {
    ...common,
    id: `port ${name} ${port}`,
    title: `The Service ${name} sends requests to the port ${code(targetPort)}, which no container declares.`,
    text:
      typeof targetPort === 'string'
        ? "A port's name only works if a container has it."
        : "If your app listens there anyway, add it to the container's `ports`.",
    places: [
      ...subject.containers.map(({ place }) => ({ ...place, path: [...place.path, 'ports'] })),
      field(document, `spec.ports[${port}]`),
    ],
    remedies: remedies.declaredPort(subject, service, document, port),
  };
}

function stuck(played: Played): Fault {
  const { subject, event } = played;
  const {
    id = 'unknown',
    title = "The Pods don't all get ready.",
    text = '',
    places = [],
  } = obstacleOf(played) ?? {};
  const isRollout = event === 'rollout';
  const canReorder = isRollout && subject.kind !== 'StatefulSet';
  const isSingle = played.stage.wanted(subject) === 1;
  return {
    id,
    rank: 'fatal',
    title,
    text: canReorder ? `An old Pod only goes once a new one is ready. ${text}` : text,
    step: isRollout ? 27 : /leaves no node/.test(title) ? 13 : 23,
    places: [
      replicasOf(played),
      ...(isRollout ? [field(subject.document, strategyOf(subject))] : []),
      ...places,
    ],
    remedies: !canReorder
      ? []
      : isSingle && subject.kind === 'Deployment'
        ? [remedies.recreate(subject)]
        : [remedies.oldPodFirst(subject)],
  };
}

/** The manifest's budgets in the workload's namespace, as they're stored. */
function budgetsOf({ stage, subject }: Played) {
  return wellFormed(stage.plan.manifest.objects, 'PodDisruptionBudget').flatMap(([written, document]) => {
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

function blocked(played: Played): Fault {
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
  if (!first) return { ...stuck(played), title: "A Pod doesn't leave its node.", step: 28 };
  if (budgets.length > 1)
    return {
      ...common,
      id: 'budgets',
      title: `${budgets.length} budgets select the same Pods.`,
      text: 'The API server refuses to evict a Pod that has more than one budget. Keep one of them.',
      places: budgets.map(({ document }) => field(document, 'spec.selector')),
      remedies: [],
    };
  const { currentHealthy = 0, desiredHealthy = 0 } = first.budget.status ?? {};
  const obstacle = obstacleOf(played);
  const isSingle = stage.wanted(subject) === 1;
  const second = isSingle ? remedies.secondReplica(subject) : [];
  const looser = remedies.oneAtATime(first.document);
  return {
    ...common,
    id: 'budget',
    title: `The budget needs ${count(desiredHealthy, 'ready Pod')}, and you have ${currentHealthy}.`,
    text: obstacle
      ? `The drain waits for a replacement that can't start. ${obstacle.title} ${obstacle.text}`
      : "So it refuses every eviction, and the node can't be emptied for an upgrade.",
    places: [replicasOf(played), ...first.limits, ...(obstacle?.places ?? [])],
    remedies: isSingle
      ? [...second, { ...looser, cost: 'Each drain has an outage.', settlesFor: 'outage' }]
      : [looser],
  };
}

function allAtOnce(played: Played): Fault {
  const { subject } = played;
  const isRecreate =
    (subject.workload.spec as { strategy?: { type?: string } }).strategy?.type === 'Recreate';
  // One replica with a disk has no other choice.
  if (remedies.sharesDisk(subject) && played.stage.wanted(subject) === 1)
    return quiet('one replica', 'With one replica, it has an outage whenever its Pod has to go.');
  return {
    id: 'strategy',
    rank: 'outage',
    title: isRecreate
      ? '`Recreate` stops every old Pod first.'
      : 'The strategy lets every Pod be unavailable at once.',
    text: 'No old Pod is left by the time a new one is ready.',
    step: 27,
    places: [replicasOf(played), field(subject.document, strategyOf(subject))],
    remedies: remedies.newPodFirst(subject, isRecreate),
  };
}

function unprotected(played: Played): Fault {
  const { subject } = played;
  const budgets = budgetsOf(played);
  const own = budgets.find(({ selects }) => selects);
  const idle = budgets.find(({ budget }) => !budget.status?.expectedPods);
  const common = {
    id: 'unprotected',
    rank: 'outage',
    step: 28,
    text: 'If nodes are drained without a pause, the last ready Pod goes before any replacement is ready.',
  } as const;
  if (own)
    return {
      ...common,
      title: 'The budget lets every Pod go.',
      places: [replicasOf(played), ...own.limits],
      remedies: [remedies.oneAtATime(own.document)],
    };
  if (!idle)
    return {
      ...common,
      title: 'No budget makes the drain wait.',
      places: [replicasOf(played)],
      remedies: [remedies.newBudget(subject)],
    };
  return {
    ...common,
    title: `The budget ${code(idle.budget.metadata.name)} selects no Pod.`,
    places: [field(subject.document, 'spec.template.metadata.labels'), field(idle.document, 'spec.selector')],
    remedies: [remedies.selectPods(subject, idle.document, 'spec.selector.matchLabels')],
  };
}

function together(played: Played): Fault {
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
    remedies: subject.spec.topologySpreadConstraints ? [] : [remedies.spreadOut(subject)],
  };
}

function lost(played: Played): Fault {
  const { subject, stage } = played;
  if (subject.kind === 'StatefulSet')
    return quiet('stateful', "A StatefulSet's Pod on a dead node isn't replaced until you delete the node.");
  if (subject.kind === 'Pod') return quiet('bare', 'Nothing replaces a bare Pod.');
  const obstacle = obstacleOf(played);
  if (obstacle && stage.wanted(subject) === 1)
    return quiet('stranded', `After a node dies, it stays down. ${obstacle.title}`);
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

function losing({ subject, takes, stage }: Played): Fault {
  const window = `In this run, that added up to ${timeWords(microsWhile(takes, hasDeadRoute))}.`;
  const apps = subject.containers.filter(({ isInit }) => !isInit);
  const places = apps.flatMap(({ place }) =>
    [['name'], ['lifecycle', 'preStop']].map((path) => ({ ...place, path: [...place.path, ...path] })),
  );
  const isEarly = takes.some(({ fleet }) =>
    fleet.pods.some(({ state, requests }) => state === 'ready' && requests === 'failed'),
  );
  if (isEarly && stage.plan.setup.startSeconds > 0)
    return {
      id: 'early',
      rank: 'depends',
      title: 'A Pod gets requests before its app listens.',
      text: `Without a readiness probe, it counts as ready once its container runs. ${window}`,
      step: 23,
      places,
      remedies: [],
    };
  return {
    id: 'race',
    rank: 'depends',
    title: 'The app stops listening before the Service stops using it.',
    text: `SIGTERM gets there before every node has removed its rule for the Pod. ${window}`,
    step: 25,
    places: [...places, subject.at('terminationGracePeriodSeconds')],
    remedies: [remedies.sleepFirst(subject)],
  };
}

/** Faults that don't change an event's ending. */
export function sideFaultOf(played: Played): Fault | undefined {
  if (played.event === 'start') return blindAutoscaler(played);
  return played.event === 'rollout' ? slowHook(played) : undefined;
}

function blindAutoscaler({ stage, subject: { autoscaler, containers } }: Played): Fault | undefined {
  if (!autoscaler) return undefined;
  const stored = stage.watch
    .list<Autoscaler>('HorizontalPodAutoscaler')
    .find((each) => workloadKey(each) === workloadKey(autoscaler[0]));
  const [, resource] = /missing request for (\w+)/.exec(JSON.stringify(stored?.status ?? {})) ?? [];
  if (!resource) return undefined;
  return {
    id: 'autoscaler',
    rank: 'depends',
    title: "The autoscaler can't measure the Pods.",
    text: `Its target is a share of the ${code(resource)} request, and a container has none. It won't add Pods for that.`,
    step: 26,
    places: [
      ...containers.map(({ place }) => ({ ...place, path: [...place.path, 'resources'] })),
      field(autoscaler[1], 'spec.metrics'),
    ],
    remedies: [],
  };
}

/** The kubelet sends SIGTERM when the hook is done, or else when the grace period is over. */
function slowHook({ stage, subject, takes }: Played): Fault | undefined {
  const grace = subject.spec.terminationGracePeriodSeconds ?? 30;
  const hooked = subject.containers.filter(({ container }) => container.lifecycle?.preStop);
  const take = takes.find(({ fleet }) => fleet.pods.some(({ state }) => state === 'stopping'));
  const pod = take?.fleet.pods.find(({ state }) => state === 'stopping');
  const began = stage.cluster.now - (takes.at(-1)?.micros ?? 0);
  const late = hooked.find(({ container }) => {
    const signal = stage.cluster.trace
      .ofKind('container.signaled')
      .find(({ data }) => data.pod === pod?.key && data.container === container.name);
    return signal && take && signal.at - began - take.micros >= grace * 1e6;
  });
  if (!late) return undefined;
  const sleep = Number(
    /sleep\D{1,12}(\d+)/.exec(JSON.stringify(late.container.lifecycle?.preStop))?.[1] ?? grace,
  );
  return {
    id: 'slow hook',
    rank: 'depends',
    title: 'The preStop hook uses up the grace period.',
    text: `After ${grace} s, the kubelet gives up on the hook. Your app then has 2 s between SIGTERM and SIGKILL.`,
    step: 25,
    places: [
      subject.at('terminationGracePeriodSeconds'),
      { ...late.place, path: [...late.place.path, 'lifecycle', 'preStop'] },
    ],
    remedies: [remedies.longerGrace(subject, sleep + 30)],
  };
}
