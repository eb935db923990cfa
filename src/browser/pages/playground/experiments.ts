/** The Playground's "Try" buttons. Each one is a few commands that fit the reader's cluster. */

import type { KubeObject, Pod } from '#engine';
import type { Node } from '../../../engine/api/generated/core-v1.ts';
import type { Deployment } from '../../../engine/api/types/apps-v1.ts';
import { isReady } from '../../../programs/questions/pod-state.ts';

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
  const { name, namespace } = deployment.metadata;
  const inNamespace = namespace === 'default' ? '' : ` -n ${namespace}`;
  const target = `deployment/${name}${inNamespace}`;
  const wait = `kubectl rollout status ${target} --timeout 2m`;
  if (experiment === 'rollout') return [`kubectl rollout restart ${target}`, wait];
  if (experiment === 'scale') {
    const replicas = (deployment.spec?.replicas ?? 1) < MANY_REPLICAS ? MANY_REPLICAS : FEW_REPLICAS;
    return [`kubectl scale ${target} --replicas ${replicas}`, wait];
  }

  const labels = Object.entries(deployment.spec?.selector?.matchLabels ?? {});
  const pods = objects.filter(
    (object): object is Pod =>
      object.kind === 'Pod' && labels.every(([label, value]) => object.metadata.labels?.[label] === value),
  );
  const nodes = objects.filter((object): object is Node => object.kind === 'Node');
  const podsOn = ({ metadata }: Node): number =>
    pods.filter((pod) => pod.spec?.nodeName === metadata.name && !pod.metadata.deletionTimestamp).length;
  const node = nodes.toSorted((a, b) => podsOn(b) - podsOn(a))[0]?.metadata.name;
  const drain = `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data`;
  const selector = labels.map((pair) => pair.join('=')).join(',');
  const commands = {
    drain: [`${drain} --timeout 1m`],
    budget: [
      `kubectl create pdb ${BUDGET}${inNamespace} --selector ${selector} --min-available 100%`,
      `${drain} --timeout 12s`,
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
