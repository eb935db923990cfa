/**
 * Builds the terminal commands for the Playground's "Try" buttons, such as Scale and Drain, to suit the
 * reader's cluster.
 */

import type { Deployment } from '@one-pod/simulator/api/types/apps-v1.ts';
import { objectsAt } from '@one-pod/simulator/history/history.ts';
import type { KubeObject } from '#engine';
import {
  drainCommands,
  kubectlTargetOf,
  nodeLossCommand,
  rolloutCommand,
} from '../../../explain/disruption-commands.ts';
import { type Fleet, fleetsAt, workloadKey } from '../../../explain/questions/fleet.ts';
import type { PageStore } from '../../state/run/page-store.ts';

export const experiments = {
  scale: 'Scale',
  rollout: 'Roll out',
  drain: 'Drain',
  budget: 'Drain with a budget',
  dead: 'Lose a node',
} as const;

export type Experiment = keyof typeof experiments;

const BUDGET = 'keep-all';
const [FEW_REPLICAS, MANY_REPLICAS] = [2, 6];

/** Finds the Deployment that experiments act on: the newest one, not counting CoreDNS. */
export const findNewestDeployment = (objects: readonly KubeObject[]): Deployment | undefined =>
  objects
    .filter((object): object is Deployment => object.kind === 'Deployment')
    .filter(({ metadata }) => `${metadata.namespace}/${metadata.name}` !== 'kube-system/coredns')
    .sort((a, b) => (a.metadata.creationTimestamp ?? '').localeCompare(b.metadata.creationTimestamp ?? ''))
    .at(-1);

/** Returns an experiment's commands, given all `objects` in the cluster. Empty if there's no Deployment. */
export function commandsFor(experiment: Experiment, objects: readonly KubeObject[], fleet: Fleet): string[] {
  const deployment = findNewestDeployment(objects);
  if (!deployment) return [];
  const { namespace } = deployment.metadata;
  const inNamespace = namespace === 'default' ? '' : ` -n ${namespace}`;
  const target = kubectlTargetOf(deployment);
  const wait = `kubectl rollout status ${target} --timeout 2m`;
  if (experiment === 'rollout') return [rolloutCommand(deployment), wait];
  if (experiment === 'scale') {
    const replicas = (deployment.spec?.replicas ?? 1) < MANY_REPLICAS ? MANY_REPLICAS : FEW_REPLICAS;
    return [`kubectl scale ${target} --replicas ${replicas}`, wait];
  }

  const labels = Object.entries(deployment.spec?.selector?.matchLabels ?? {});
  const selector = labels.map((pair) => pair.join('=')).join(',');
  const pods = fleet.pods.filter(({ workload }) => workload === workloadKey(deployment));
  const commands = {
    drain: [buildDrainLoop(fleet, 60)],
    budget: [
      `kubectl create pdb ${BUDGET}${inNamespace} --selector ${selector} --min-available 100%`,
      buildDrainLoop(fleet, 12),
    ],
    dead: [nodeLossCommand({ ...fleet, pods }), 'sleep 6m'],
  };
  return [...buildRepairCommands(fleet, objects), ...commands[experiment]];
}

/**
 * Builds a shell loop that drains and uncordons each node. It's a single command, so that it stops at a node
 * that can't be drained, and plays as one animation.
 */
function buildDrainLoop({ nodes }: Fleet, seconds: number): string {
  const { empty, reopen } = drainCommands('$node');
  return `for node in ${nodes.map(({ name }) => name).join(' ')}; do ${empty(seconds)} || break; ${reopen}; done`;
}

/**
 * Returns commands that undo earlier experiments, so that Pods can be rescheduled. They delete the disruption
 * budget, and uncordon and restart nodes.
 */
function buildRepairCommands({ nodes }: Fleet, objects: readonly KubeObject[]): string[] {
  const starts = nodes.flatMap(({ name, isDown, lacksKubelet }) => [
    ...(isDown ? [`minikube node start ${name}`] : []),
    ...(lacksKubelet ? [`ssh ${name} systemctl start kubelet`] : []),
  ]);
  return [
    ...objects
      .filter(({ kind, metadata }) => kind === 'PodDisruptionBudget' && metadata.name === BUDGET)
      .map(({ metadata }) => `kubectl delete pdb ${BUDGET} -n ${metadata.namespace}`),
    ...nodes.flatMap(({ name, isCordoned }) => (isCordoned ? drainCommands(name).reopen : [])),
    ...(starts.length > 0 ? [...starts, 'sleep 15s'] : []),
  ];
}

/** Returns the cluster's state at the point in the run that's on screen. */
export function readShownCluster({ run, moment }: Pick<PageStore, 'run' | 'moment'>): {
  objects: KubeObject[];
  fleet: Fleet;
} {
  const shown = run.value ?? { events: [], untraced: [] };
  const position = moment.value?.position ?? shown.events.length;
  const [fleet] = fleetsAt(shown, [position]);
  return { objects: [...objectsAt(shown, position).values()], fleet: fleet as Fleet };
}
