/** The Playground's "Try" buttons. Each one is a few commands that fit the reader's cluster. */

import type { KubeObject } from '#engine';
import type { Node } from '../../../engine/api/generated/core-v1.ts';
import type { Deployment } from '../../../engine/api/types/apps-v1.ts';
import { FleetWatch, workloadKey } from '../../../programs/questions/fleet.ts';
import { isReady } from '../../../programs/questions/pod-state.ts';
import { busiestNode, drainCommand, rolloutCommand, targetOf } from '../../../programs/rehearsal/commands.ts';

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

/** The reader's newest Deployment. Experiments need one. */
export const deploymentIn = (objects: readonly KubeObject[]): Deployment | undefined =>
  objects
    .filter((object): object is Deployment => object.kind === 'Deployment')
    .filter(({ metadata }) => `${metadata.namespace}/${metadata.name}` !== 'kube-system/coredns')
    .sort((a, b) => (a.metadata.creationTimestamp ?? '').localeCompare(b.metadata.creationTimestamp ?? ''))
    .at(-1);

/** @param objects everything in the cluster */
export function commandsFor(experiment: Experiment, objects: readonly KubeObject[]): string[] {
  const deployment = deploymentIn(objects);
  if (!deployment) return [];
  const { namespace } = deployment.metadata;
  const inNamespace = namespace === 'default' ? '' : ` -n ${namespace}`;
  const target = targetOf(deployment);
  const wait = `kubectl rollout status ${target} --timeout 2m`;
  if (experiment === 'rollout') return [rolloutCommand(deployment), wait];
  if (experiment === 'scale') {
    const replicas = (deployment.spec?.replicas ?? 1) < MANY_REPLICAS ? MANY_REPLICAS : FEW_REPLICAS;
    return [`kubectl scale ${target} --replicas ${replicas}`, wait];
  }

  const labels = Object.entries(deployment.spec?.selector?.matchLabels ?? {});
  const nodes = objects.filter((object): object is Node => object.kind === 'Node');
  const watch = new FleetWatch();
  for (const object of objects) watch.store(String(object.metadata.uid), object);
  const node = busiestNode(watch.fleet(workloadKey(deployment)));
  const selector = labels.map((pair) => pair.join('=')).join(',');
  const commands = {
    drain: [drainCommand(node, 60)],
    budget: [
      `kubectl create pdb ${BUDGET}${inNamespace} --selector ${selector} --min-available 100%`,
      drainCommand(node, 12),
    ],
    dead: [`ssh ${node} systemctl stop kubelet`, 'sleep 6m'],
  };
  return [...repairs(nodes, objects), ...commands[experiment]];
}

/** Undoes the last experiment with a node, so that the Pods have somewhere to go. */
function repairs(nodes: readonly Node[], objects: readonly KubeObject[]): string[] {
  return [
    ...objects
      .filter(({ kind, metadata }) => kind === 'PodDisruptionBudget' && metadata.name === BUDGET)
      .map(({ metadata }) => `kubectl delete pdb ${BUDGET} -n ${metadata.namespace}`),
    ...nodes.flatMap((node) => (node.spec?.unschedulable ? `kubectl uncordon ${node.metadata.name}` : [])),
    ...nodes.flatMap((node) =>
      isReady(node) ? [] : [`ssh ${node.metadata.name} systemctl start kubelet`, 'sleep 15s'],
    ),
  ];
}
