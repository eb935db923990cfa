/** Tests the kubelet's check for hostPort conflicts, with Pods that bypass the scheduler. */
import { expect, test } from 'vitest';
import { apply, createClusterWith } from '../controllers/test-cluster.ts';

const main = { name: 'main', image: 'busybox', command: ['sleep', '1000'] };
const withPort = { ...main, name: 'port', ports: [{ containerPort: 80, hostPort: 7000 }] };
const specs = {
  regular: { containers: [withPort] },
  sidecar: { containers: [main], initContainers: [{ ...withPort, restartPolicy: 'Always' }] },
  init: { containers: [main], initContainers: [withPort] },
};

const pod = (name: string, spec: object): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { nodeName: 'node-1', ...spec },
  });

test.each([
  ['sidecar', 'regular', 'NodePorts'],
  ['regular', 'sidecar', 'NodePorts'],
  ['init', 'regular', undefined],
] as const)(
  'if one Pod’s %s container and another’s %s container share a hostPort, the rejection reason is %s',
  async (first, second, reason) => {
    const cluster = await createClusterWith(pod('first', specs[first]));
    await cluster.sleep('5s');
    await apply(cluster, pod('second', specs[second]));
    await cluster.sleep('5s');
    expect(cluster.pod('second')?.status.reason).toBe(reason);
  },
);
