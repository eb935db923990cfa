/** Tests how a Pod's namespace options and volumes affect its start, in a whole cluster. */
import { expect, test } from 'vitest';
import { Cluster, type Pod } from '#engine';
import type { OciSpec } from '../../src/runc/oci-spec.ts';

const pod = (spec: Partial<Pod['spec']>): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: { containers: [{ name: 'web', image: 'nginx' }], ...spec },
  status: {},
});

/**
 * Returns the Linux namespaces of the pause process and of the container. For example, `pid
 * ipc=/proc/PID/ns/ipc` means a new PID namespace and a joined IPC namespace.
 */
async function namespaces(spec: Partial<Pod['spec']>): Promise<string[]> {
  const cluster = new Cluster({ images: { 'node-1': ['nginx'] } });
  await cluster.create(pod(spec));
  await cluster.until({ pod: 'web', phase: 'Running' });
  return cluster.trace.ofKind('runc.called').flatMap(({ data }) => {
    const linuxNamespaces = (data.spec as OciSpec | undefined)?.linux.namespaces;
    return linuxNamespaces
      ? linuxNamespaces
          .map(({ type, path }) => (path ? `${type}=${path.replace(/\d+/, 'PID')}` : type))
          .join(' ')
      : [];
  });
}

// Based on containerd 2.1.9: internal/cri/opts/spec_opts.go (WithPodNamespaces) and
// podsandbox/sandbox_run_linux.go.
test.each([
  [{ shareProcessNamespace: true }, /^pid ipc/, /^pid=\/proc\/PID\/ns\/pid ipc=/],
  [{ hostPID: true }, /^ipc uts/, /^pid=\/proc\/PID\/ns\/pid ipc=/],
  [{ hostIPC: true }, /^pid uts/, /^pid ipc=\/proc\/PID\/ns\/ipc/],
])('%o decides which Linux namespaces are created or joined', async (spec, pause, container) => {
  const linuxNamespaces = await namespaces(spec);
  expect(linuxNamespaces).toEqual([expect.stringMatching(pause), expect.stringMatching(container)]);
});

/** A mount for the volume under test. The kubelet ignores volumes that no container mounts. */
const volumeMounts = [{ name: 'key', mountPath: '/key' }];

test.each([
  [{ name: 'key', secret: { secretName: 'key' } }, 'secret "key" not found'],
  [{ name: 'key', configMap: { name: 'key' } }, 'configmap "key" not found'],
])('a Pod waits for its volume’s missing source: %o', async (volume, why) => {
  const cluster = new Cluster();
  await cluster.create(
    pod({ volumes: [volume], containers: [{ name: 'web', image: 'nginx', volumeMounts }] }),
  );
  await cluster.sleep('5s');
  const { stdout } = await cluster.kubectl('get events');
  expect(stdout).toContain(`MountVolume.SetUp failed for volume "key" : ${why}`);
  expect(cluster.trace.ofKind('cri.called')).toEqual([]);
});

test('a Pod that is waiting for a volume is deleted without delay', async () => {
  const cluster = new Cluster();
  const volumes = [{ name: 'key', secret: { secretName: 'key' } }];
  await cluster.create(pod({ volumes, containers: [{ name: 'web', image: 'nginx', volumeMounts }] }));
  await cluster.sleep('20s');
  const before = cluster.now;
  await cluster.kubectl('delete pod web');
  expect(cluster.now - before).toBeLessThan(2_000_000);
});
