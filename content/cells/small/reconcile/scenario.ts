import { replicaSet } from '../driver/manifests.ts';
import { play, type Seen } from '../driver/play.ts';
import { hasLabels, type KubeObject } from '../objects.ts';

const podsOf = (app: string, pods: KubeObject[]): string[] =>
  pods.filter((pod) => hasLabels(pod, { app })).map(({ metadata }) => metadata.name);

/** The names of the Pods that the controller created, and deleted. */
function changesIn({ writes }: Seen) {
  const own = writes.filter((w) => w.sender === 'controller');
  const names = (some: typeof own): string[] => some.map(({ key }) => key.replace('pods/', ''));
  return {
    created: names(own.filter(({ before }) => !before)),
    deleted: names(own.filter(({ after }) => !after)),
  };
}

function wrongCount({ pods }: Seen, app: string, wanted: number, advice: string): string | undefined {
  const { length } = podsOf(app, pods);
  if (length === wanted) return undefined;
  const asked = `${wanted} Pod${wanted === 1 ? '' : 's'}`;
  return `${app} asks for ${asked}, and has ${length || 'none'}. ${advice}`;
}

function overshoot(seen: Seen): string | undefined {
  const { created, deleted } = changesIn(seen);
  if (created.length === 0 || deleted.length === 0) return undefined;
  return `Your controller both created and deleted Pods, so it went too far. Only make up the difference, and count a Pod even before it's Running.`;
}

function stranger(seen: Seen): string | undefined {
  const [name] = changesIn(seen).deleted;
  if (!name) return undefined;
  return `Your controller deleted ${name}, although no ReplicaSet had too many Pods. Only count the Pods that have the labels in the set's selector.`;
}

await play({
  own: 'controller',
  outcome: 'whatever you change, **each ReplicaSet gets the Pods that it asks for**.',
  files: {
    'web.yaml': [replicaSet('web', 2)],
    'shop.yaml': [replicaSet('shop', 1)],
  },
  setup: ['start kubelet node-1', 'start kubelet node-2', 'start scheduler', 'start controller'],
  stages: [
    {
      goal: 'creates the missing Pods',
      commands: () => ['kubectl apply -f web.yaml'],
      judge: (seen) =>
        wrongCount(
          seen,
          'web',
          2,
          'Count the Pods that exist, Running or not, and create one if there are too few.',
        ) ?? overshoot(seen),
    },
    {
      goal: 'replaces a deleted Pod',
      commands: (pods) => [`kubectl delete pod ${podsOf('web', pods)[0]}`],
      judge: (seen) => wrongCount(seen, 'web', 2, 'Count the Pods again on every call.') ?? overshoot(seen),
    },
    {
      goal: 'scales down',
      commands: () => ['kubectl scale replicaset web --replicas 1'],
      judge: (seen) => wrongCount(seen, 'web', 1, 'If there are too many, delete one.') ?? overshoot(seen),
    },
    {
      goal: 'leaves other Pods alone',
      commands: () => ['kubectl run redis --image redis', 'kubectl apply -f shop.yaml'],
      judge: (seen) =>
        stranger(seen) ??
        wrongCount(seen, 'shop', 1, 'Each ReplicaSet has its own selector.') ??
        wrongCount(seen, 'web', 1, 'Nothing about it changed.'),
    },
    {
      goal: 'replaces a Pod that lost its label',
      commands: (pods) => [`kubectl label pod ${podsOf('web', pods)[0]} app-`],
      judge: (seen) =>
        stranger(seen) ??
        wrongCount(seen, 'web', 1, 'A Pod counts because of its labels, whatever its name is.'),
    },
  ],
});
