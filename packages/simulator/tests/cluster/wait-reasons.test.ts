/** Tests that a wait that times out names what holds up that wait, and no other trouble of the Pod. */
import { expect, test } from 'vitest';
import { Cluster } from '../../src/index.ts';

const nginx = { name: 'web', image: 'nginx' };
const shell = (script: string, name = 'web') => ({ name, image: 'busybox', command: ['sh', '-c', script] });
const readinessProbe = { tcpSocket: { port: 81 } };
const finalizers = ['example.com/backup'];

const pods = {
  pending: { spec: { nodeSelector: { disk: 'tape' }, containers: [nginx] } },
  held: { metadata: { finalizers }, spec: { nodeSelector: { disk: 'tape' }, containers: [nginx] } },
  'held and running': { metadata: { finalizers }, spec: { containers: [nginx] } },
  'slow to stop': { spec: { containers: [shell('sleep 999')] } },
  unready: { spec: { containers: [{ ...nginx, readinessProbe }] } },
  'unready, and runs once': { spec: { restartPolicy: 'Never', containers: [{ ...nginx, readinessProbe }] } },
  failed: { spec: { restartPolicy: 'Never', containers: [shell('true', 'a'), shell('exit 3')] } },
  'half done': {
    spec: { restartPolicy: 'Never', containers: [shell('true', 'a'), { ...nginx, image: 'nginx:nope' }] },
  },
  'with an unready sidecar': {
    spec: {
      initContainers: [{ ...shell('sleep 999', 'side'), restartPolicy: 'Always', readinessProbe }],
      containers: [{ ...nginx, image: 'nginx:nope' }],
    },
  },
  'too large': {
    spec: { nodeName: 'node-1', containers: [{ ...nginx, resources: { requests: { cpu: '99' } } }] },
  },
  'for another scheduler': { spec: { schedulerName: 'mine', containers: [nginx] } },
};

async function startWith(kind: keyof typeof pods): Promise<Cluster> {
  const cluster = new Cluster();
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: {}, ...pods[kind] };
  await cluster.create({ ...pod, metadata: { ...pod.metadata, name: 'web' } });
  await cluster.until({ time: '15s' });
  return cluster;
}

const waitFor = (goal: string): string => `wait pod/web --for '${goal}'`;
const ready = waitFor('condition=ready');
const succeeded = waitFor('jsonpath={.status.phase}=Succeeded');

test.each<[keyof typeof pods, string, RegExp]>([
  ['held', 'delete pod web', /^web is still Terminating: it still has the finalizer example.com\/backup/],
  ['held and running', 'delete pod web', /^web is still Terminating: it still has the finalizer/],
  ['slow to stop', 'delete pod web', /kubelet on node-\d to confirm.*grace period of 30s isn't over yet$/],
  ['pending', waitFor('delete'), /^web hasn't been deleted$/],
  ['pending', ready, /^web is still Pending: 0\/4 nodes/],
  ['pending', waitFor('condition=Complete'), /^web has no condition Complete$/],
  ['pending', waitFor('jsonpath={.metadata.labels.a}=b'), /^$/],
  ['pending', waitFor('jsonpath={.status.podIP}'), /0\/4 nodes/],
  ['unready', ready, /^web is still Running: Ready is False/],
  ['unready', succeeded, /^web is still Running: its restartPolicy is Always/],
  ['unready, and runs once', succeeded, /container web is still running$/],
  ['failed', succeeded, /^web has ended as Failed: container web exited with code 3/],
  ['half done', ready, /container web is waiting: (ErrImagePull|ImagePullBackOff)/],
  ['with an unready sidecar', ready, /container web is waiting: (ErrImagePull|ImagePullBackOff)/],
  ['too large', ready, /^web has ended as Failed: .*cpu/],
  ['for another scheduler', ready, /the scheduler mine hasn't chosen a node$/],
])('if a Pod is %s, `%s` explains its timeout with %s', async (kind, line, expected) => {
  const { stderr } = await (await startWith(kind)).kubectl(`${line} --timeout 20s`);
  const [first, explanation = ''] = stderr.split('\n');
  expect(first).toBe('error: timed out waiting for the condition on pods/web');
  expect(explanation).toMatch(expected);
});

test('until names the finalizer of a deleted Pod, or says that the Pod is gone', async () => {
  const cluster = await startWith('held');
  const until = () => cluster.until({ pod: 'web', phase: 'Running' }, { deadline: '5s' });
  await cluster.kubectl('delete pod web --wait=false');
  await expect(until()).rejects.toMatchObject({ message: expect.stringContaining('finalizer'), chain: [] });
  await cluster.kubectl(`patch pod web -p '{"metadata":{"finalizers":null}}'`);
  await expect(until()).rejects.toThrow('The Pod web has been deleted');
});

test('drain names the finalizer that holds a Pod', async () => {
  const cluster = await startWith('held and running');
  const { stderr } = await cluster.kubectl(`drain ${cluster.pod('default/web')?.spec.nodeName} --force`);
  expect(stderr).toContain('pod default/web still has the finalizer example.com/backup');
});
