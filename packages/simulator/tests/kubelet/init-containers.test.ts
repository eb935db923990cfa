/** Tests failing init containers, sidecars and runAsNonRoot. No recording of a real cluster covers these. */
import { describe, expect, test } from 'vitest';
import type { Container, Pod } from '../../src/api/generated/core-v1.ts';
import { runAsNonRootError } from '../../src/kubelet/containers/run-as-non-root.ts';
import { boundPod, TestNode } from './node.ts';

const shell = (name: string, script: string, more: Partial<Container> = {}): Container => ({
  name,
  image: 'busybox',
  imagePullPolicy: 'IfNotPresent',
  command: ['sh', '-c', script],
  ...more,
});

async function runFor(seconds: number, change: (pod: Pod) => void): Promise<TestNode> {
  const node = new TestNode(['busybox', 'nginx']);
  await node.run(async () => {
    node.server.put(boundPod('nginx', change));
    await node.sim.sleep(`${seconds}s`);
  });
  return node;
}

const createdContainers = (node: TestNode): string[] =>
  node.trace
    .ofKind('cri.called')
    .flatMap(({ data }) =>
      data.method === 'CreateContainer'
        ? [(data.request as { config: { metadata: { name: string } } }).config.metadata.name]
        : [],
    );

test('with restartPolicy Never, a failed init container fails the Pod, and nothing else starts', async () => {
  const node = await runFor(5, (pod) => {
    pod.spec.restartPolicy = 'Never';
    pod.spec.initContainers = [shell('first', 'exit 3'), shell('second', 'exit 0')];
  });
  expect(createdContainers(node)).toEqual(['first']);
  expect(node.server.pods.get('nginx')?.status.phase).toBe('Failed');
});

test('a failed init container is retried with back-off, and the Pod stays Pending', async () => {
  const node = await runFor(40, (pod) => {
    pod.spec.initContainers = [shell('first', 'exit 3')];
  });
  const { status } = node.server.pods.get('nginx') ?? {};
  expect(createdContainers(node).length).toBeGreaterThanOrEqual(3);
  expect(new Set(createdContainers(node))).toEqual(new Set(['first']));
  expect(status).toMatchObject({
    phase: 'Pending',
    initContainerStatuses: [{ name: 'first', ready: false, restartCount: expect.any(Number) }],
    containerStatuses: [{ name: 'nginx', state: { waiting: { reason: 'PodInitializing' } } }],
  });
});

test('the next init container starts as soon as a sidecar is running', async () => {
  const node = await runFor(5, (pod) => {
    pod.spec.initContainers = [
      shell('logger', 'while true; do sleep 1; done', { restartPolicy: 'Always' }),
      shell('setup', 'exit 0'),
    ];
  });
  expect(createdContainers(node)).toEqual(['logger', 'setup', 'nginx']);
  expect(node.server.pods.get('nginx')?.status).toMatchObject({
    phase: 'Running',
    initContainerStatuses: [
      { name: 'logger', ready: true, started: true },
      { name: 'setup', ready: true, started: false },
    ],
  });
});

test('sidecars stop after the regular containers, in reverse order', async () => {
  const node = new TestNode(['busybox', 'nginx']);
  const sidecar = (name: string): Container =>
    shell(name, "trap 'exit 0' TERM; while true; do sleep 1; done", { restartPolicy: 'Always' });
  await node.run(async () => {
    node.server.put(
      boundPod('nginx', (pod) => {
        pod.spec.initContainers = [sidecar('one'), sidecar('two')];
      }),
    );
    await node.sim.sleep('5s');
    node.server.markDeleted('nginx', 30);
    await node.sim.sleep('5s');
  });
  const ended = node.trace
    .ofKind('container.state')
    .flatMap(({ data }) => (data.state === 'exited' ? [data.container] : []));
  expect(ended).toEqual(['nginx', 'two', 'one', 'pause']);
  expect(node.server.pods.size).toBe(0);
});

describe('runAsNonRoot', () => {
  const container: Container = { name: 'web', image: 'app' };
  const pod = {
    metadata: { name: 'p', namespace: 'n', uid: 'u' },
    spec: { containers: [container] },
    status: {},
  } as unknown as Pod;
  const image = { id: 'sha256:0', repoTags: [], repoDigests: [], size: '1' };

  test.each([
    [
      'rejects an image without a user',
      {},
      {},
      'container has runAsNonRoot and image will run as root (pod: "p_n(u)", container: web)',
    ],
    ['rejects an image with user 0', { uid: { value: '0' } }, {}, 'image will run as root'],
    ['allows an image with user 101', { uid: { value: '101' } }, {}, undefined],
    [
      'rejects an image with a non-numeric user',
      { username: 'app' },
      {},
      'non-numeric user (app), cannot verify user is non-root',
    ],
    ['allows a container with a non-root runAsUser', {}, { runAsUser: 7 }, undefined],
    [
      'rejects a container with runAsUser 0',
      {},
      { runAsUser: 0 },
      "container's runAsUser breaks non-root policy",
    ],
    ['allows a container that overrides it with false', {}, { runAsNonRoot: false }, undefined],
  ])('%s', (_name, user, securityContext, message) => {
    pod.spec.securityContext = { runAsNonRoot: true };
    const objection = runAsNonRootError(pod, { ...container, securityContext }, { ...image, ...user });
    if (message === undefined) expect(objection).toBeUndefined();
    else expect(objection).toContain(message);
  });
});
