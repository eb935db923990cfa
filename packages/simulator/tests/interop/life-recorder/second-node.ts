/**
 * Adds a fake Node that stays Ready and takes no Pods, for scenarios that stop the only real kubelet. If all
 * nodes were down, the node lifecycle controller would suspect its own network and evict nothing.
 */
import type { Machine, Stop } from './machine.ts';

const name = 'life-bystander';
const RENEW_MS = 10_000;

export async function addSecondNode(machine: Machine): Promise<Stop> {
  const node = {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name },
    spec: { taints: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }] },
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  };
  const lease = () => ({
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: { name, namespace: 'kube-node-lease' },
    spec: { holderIdentity: name, renewTime: new Date().toISOString().replace('Z', '000Z') },
  });
  const renew = () => machine.kubectl('apply --server-side --validate=false -f -', JSON.stringify(lease()));
  await machine.kubectl('create --validate=false -f -', JSON.stringify(node));
  let renewed = renew();
  const timer = setInterval(() => (renewed = renew()), RENEW_MS);
  return async () => {
    clearInterval(timer);
    await renewed;
    await machine.kubectl(`delete -n kube-node-lease node/${name} lease/${name} --ignore-not-found`);
  };
}
