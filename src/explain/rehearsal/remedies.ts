/** Changes that might help. None is shown until all four events have run with it. */
import type { Service } from '../../engine/api/generated/core-v1.ts';
import type { Place } from '../manifest/lines.ts';
import { pathOf } from '../manifest/lines.ts';
import type { Edit } from './edit.ts';
import type { Subject } from './plan.ts';
import type { Ending } from './report.ts';

export interface Remedy {
  readonly title: string;
  readonly cost: string;
  readonly edits: readonly Edit[];
  /** More documents, to add at the end. */
  readonly adds?: object;
  /** The worst ending that counts as fixed. By default, it's `loses-requests`, which is a finding of its own. */
  readonly settlesFor?: Ending;
}

export const field = (document: number, path: string): Place => ({ document, path: pathOf(path) });
const set = (document: number, path: string, value?: unknown): Edit => ({ ...field(document, path), value });

export const strategyOf = ({ kind }: Subject): string =>
  kind === 'Deployment' ? 'spec.strategy' : 'spec.updateStrategy';

/** Replicas that share a disk could pass a run on one node, and still corrupt their data. */
export const sharesDisk = ({ spec }: Subject): boolean =>
  Boolean(spec.volumes?.some((each) => each.persistentVolumeClaim));

export const oldPodFirst = (subject: Subject): Remedy => ({
  title: 'Remove an old Pod first',
  cost: "You'll have one Pod fewer during a rollout.",
  edits: [
    set(subject.document, `${strategyOf(subject)}.rollingUpdate.maxSurge`, 0),
    set(subject.document, `${strategyOf(subject)}.rollingUpdate.maxUnavailable`, 1),
  ],
});

export const recreate = ({ document }: Subject): Remedy => ({
  title: 'Stop the old Pod before the new one starts',
  cost: 'Each rollout has an outage.',
  edits: [set(document, 'spec.strategy.type', 'Recreate'), set(document, 'spec.strategy.rollingUpdate')],
  settlesFor: 'outage',
});

export function newPodFirst(subject: Subject, isRecreate: boolean): Remedy[] {
  if (subject.kind !== 'Deployment' || sharesDisk(subject)) return [];
  const { document } = subject;
  const edits = isRecreate
    ? [set(document, 'spec.strategy.type', 'RollingUpdate')]
    : [
        set(document, 'spec.strategy.rollingUpdate.maxSurge', 1),
        set(document, 'spec.strategy.rollingUpdate.maxUnavailable', 0),
      ];
  return [
    {
      title: 'Start a new Pod before an old one stops',
      cost: 'Two versions of your app will run side by side.',
      edits,
    },
  ];
}

export function secondReplica(subject: Subject): Remedy[] {
  if (subject.kind !== 'Deployment' || sharesDisk(subject)) return [];
  const { autoscaler, document } = subject;
  const edit = autoscaler ? set(autoscaler[1], 'spec.minReplicas', 2) : set(document, 'spec.replicas', 2);
  return [{ title: 'Run a second Pod', cost: 'Your app has to work with two copies.', edits: [edit] }];
}

export const oneAtATime = (budget: number): Remedy => ({
  title: 'Let one Pod go at a time',
  cost: "You'll have one Pod fewer during a drain.",
  edits: [set(budget, 'spec.maxUnavailable', 1), set(budget, 'spec.minAvailable')],
});

export const newBudget = ({ name, workload: { metadata }, labels }: Subject): Remedy => ({
  title: 'Add a budget that lets one Pod go at a time',
  cost: 'A drain takes longer, because it waits for each new Pod.',
  edits: [],
  adds: {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name, namespace: metadata.namespace },
    spec: { maxUnavailable: 1, selector: { matchLabels: labels } },
  },
});

export const selectPods = ({ labels }: Subject, document: number, path: string): Remedy => ({
  title: "Select the Pods' labels",
  cost: 'Check that no other Pods were meant.',
  edits: [set(document, path, labels)],
});

export function declaredPort(
  { containers }: Subject,
  service: Service,
  document: number,
  index: number,
): Remedy[] {
  const ports = containers.flatMap(({ container }) => container.ports ?? []);
  // With several ports, a run can't tell which one is meant.
  if (ports.length !== 1 || service.spec?.ports?.length !== 1) return [];
  const edits = [set(document, `spec.ports[${index}].targetPort`, ports[0]?.name ?? ports[0]?.containerPort)];
  return [
    { title: "Send requests to the container's port", cost: 'Check that your app listens there.', edits },
  ];
}

export function sleepFirst({ containers }: Subject): Remedy {
  const apps = containers.filter(({ isInit, container }) => !isInit && !container.lifecycle?.preStop);
  const servers = apps.filter(({ container }) => container.ports?.length);
  return {
    title: 'Keep answering for 5 more seconds',
    cost: "The rollout that adds this still loses requests, because the old Pods don't have it. We play the next one.",
    edits: (servers.length > 0 ? servers : apps).map(({ place: { document, path } }) => ({
      document,
      path: [...path, 'lifecycle', 'preStop'],
      value: { sleep: { seconds: 5 } },
    })),
    settlesFor: 'ok',
  };
}

export const longerGrace = ({ at }: Subject, seconds: number): Remedy => ({
  title: 'Allow more time to stop',
  cost: 'Rollouts and drains take longer.',
  edits: [{ ...at('terminationGracePeriodSeconds'), value: seconds }],
});

export const spreadOut = ({ at, labels }: Subject): Remedy => ({
  title: 'Spread the Pods over the nodes',
  cost: 'A Pod may wait for a node that keeps them even.',
  edits: [
    {
      ...at('topologySpreadConstraints'),
      value: [
        {
          maxSkew: 1,
          topologyKey: 'kubernetes.io/hostname',
          whenUnsatisfiable: 'DoNotSchedule',
          nodeTaintsPolicy: 'Honor',
          labelSelector: { matchLabels: labels },
        },
      ],
    },
  ],
});
