/** What keeps a workload's next Pod from getting ready, going by the cluster's present state. */
import type { Place } from '../manifest/lines.ts';
import { wellFormed } from '../manifest/templates.ts';
import { diagnose } from '../why/causes/diagnose.ts';
import { causeOfRejection } from '../why/causes/messages.ts';
import { causeWords, stageWords } from '../why/causes/words.ts';
import { ClusterExport } from '../why/cluster-export.ts';
import type { Played } from './events.ts';
import type { Subject } from './plan.ts';
import { field } from './remedies.ts';

export interface Obstacle {
  readonly id: string;
  readonly title: string;
  readonly text: string;
  readonly places: readonly Place[];
  /** It's our cluster that lacks something, so there's no verdict. */
  readonly isOurs?: boolean;
}

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';

const inContainers = ({ containers }: Subject, has: RegExp, key: string): Place[] =>
  containers
    .filter(({ container }) => has.test(JSON.stringify(container)))
    .map(({ place }) => ({ ...place, path: [...place.path, key] }));

/** For each of the scheduler's filters: what to call the rule, and where it is. */
const filters: Readonly<Record<string, readonly [rule: string, places: (subject: Subject) => Place[]]>> = {
  InterPodAffinity: [
    'Pod affinity',
    ({ at }) => [at('affinity', 'podAntiAffinity', REQUIRED), at('affinity', 'podAffinity', REQUIRED)],
  ],
  NodePorts: [
    'A host port',
    (subject) => [
      subject.at('hostNetwork'),
      ...inContainers(subject, subject.spec.hostNetwork ? /"ports"/ : /hostPort/, 'ports'),
    ],
  ],
  PodTopologySpread: ['A spread constraint', ({ at }) => [at('topologySpreadConstraints')]],
  NodeResourcesFit: ['Its size', (subject) => inContainers(subject, /"resources"/, 'resources')],
  VolumeBinding: ['Its volume', ({ at }) => [at('volumes')]],
  VolumeZone: ['Its volume', ({ at }) => [at('volumes')]],
  VolumeRestrictions: ['Its volume', ({ at }) => [at('volumes')]],
  NodeAffinity: [
    'Its choice of nodes',
    ({ at }) => [at('nodeSelector'), at('affinity', 'nodeAffinity', REQUIRED)],
  ],
};

const titles: Readonly<Record<string, string>> = {
  'attached elsewhere': "The disk stays attached to the old Pod's node.",
  'node not ready': "Its Pod tolerates a dead node, so it isn't evicted.",
};

export function obstacleOf({ stage, subject }: Played): Obstacle | undefined {
  const { pods, rejection } = stage.fleetOf(subject);
  const waiting = pods.find(({ state }) => !['ready', 'stopping'].includes(state));
  const pod = stage.podsOf(subject).find(({ metadata }) => metadata.uid === waiting?.uid);
  if (rejection && !waiting) {
    const cause = causeOfRejection(rejection);
    const quotas = wellFormed(stage.plan.manifest.objects, 'ResourceQuota').map(([, document]) =>
      field(document, 'spec.hard'),
    );
    const isQuota = cause.kind.startsWith('quota');
    return {
      id: cause.kind,
      title:
        cause.kind === 'quota' ? 'The quota has no room for another Pod.' : 'The API server rejects the Pod.',
      text: isQuota
        ? `The API server says: \`${rejection.replace(/.*forbidden: /, '')}\`.`
        : causeWords(cause)[0],
      places: isQuota ? quotas : [subject.at()],
    };
  }
  if (!waiting || !pod) return undefined;
  if (!waiting.node) {
    const plugins = Object.values(waiting.refusals ?? {}).map(({ plugin }) => plugin);
    const { message = '' } = pod.status?.conditions?.find(({ type }) => type === 'PodScheduled') ?? {};
    const id =
      Object.keys(filters).find((plugin) => plugins.includes(plugin)) ??
      (/volume|claim/i.test(message) ? 'VolumeBinding' : 'no node');
    const [rule = 'The scheduler', places] = filters[id] ?? [];
    const said = message.replace(/\.? (?:no new claims|preemption:).*|\.$/, '');
    if (waiting.state === 'pending' || /gate/i.test(message))
      return {
        id,
        title: 'The Pod waits for a scheduler or a gate that only your cluster has.',
        text: '',
        places: [],
        isOurs: true,
      };
    return {
      id,
      title: `${id === 'InterPodAffinity' && /anti-affinity/.test(message) ? 'Anti-affinity' : rule} leaves no node for the next Pod.`,
      text: `The scheduler says: \`${said}\`.`,
      places: places?.(subject) ?? [],
    };
  }
  const cluster = new ClusterExport();
  cluster.add([...stage.watch.list('Node'), ...stage.watch.list('Event')]);
  const found = diagnose(cluster, pod);
  const { kind = found.stage, blame, field: path = '' } = found.cause ?? {};
  const container = subject.containers.find((each) => each.container.name === found.container)?.place;
  const inPod = path.startsWith('spec.') ? subject.at(...field(0, path).path.slice(1)) : undefined;
  const inContainer = container && { ...container, path: [...container.path, ...field(0, path).path] };
  return {
    id: kind,
    title: titles[kind] ?? "A Pod has a node, but doesn't get ready.",
    // Only the cause, because no run has proven the advice that comes with it.
    text: found.cause ? causeWords(found.cause)[0] : stageWords(found, pod)[1],
    places: [inPod ?? inContainer ?? []].flat(),
    isOurs: blame === 'not simulated' || kind === 'readiness gate',
  };
}
