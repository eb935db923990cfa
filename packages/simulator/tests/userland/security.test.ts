/** Tests the effects of a securityContext, using nginx and the examples in the Kubernetes docs. */
import { expect, test } from 'vitest';
import { Cluster } from '../../src/index.ts';

async function startPod(
  spec: object,
  container: object,
): Promise<{ cluster: Cluster; sh(script: string): Promise<string> }> {
  const cluster = new Cluster();
  const containers = [{ name: 'demo', image: 'busybox', command: ['sh', '-c', 'sleep 1h'], ...container }];
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'demo' },
    spec: { ...spec, containers },
  } as never);
  await cluster.sleep('5s');
  return { cluster, sh: async (script) => (await cluster.kubectl(`exec demo -- sh -c '${script}'`)).stdout };
}

test('the user and groups in a securityContext apply to processes and volumes', async () => {
  const { sh } = await startPod(
    {
      securityContext: { runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000, supplementalGroups: [4000] },
      volumes: [{ name: 'data', emptyDir: {} }],
    },
    { volumeMounts: [{ name: 'data', mountPath: '/data/demo' }] },
  );
  expect(await sh('id')).toBe('uid=1000 gid=3000 groups=2000,3000,4000\n');
  expect(await sh('ps | head -n 2')).toMatch(/ 1 1000 +0:00 sleep 1h\n/);
  expect(await sh('ls -l /data')).toMatch(/^total 4\ndrwxrwsrwx +2 root +2000 .* demo\n$/);
  expect(await sh('cd /data/demo; echo hello > f; ls -l')).toMatch(/-rw-r--r-- +1 1000 +2000 +6 .* f\n$/);
  expect(await sh('grep CapEff /proc/1/status')).toBe('CapEff:\t0000000000000000\n');
});

test.each([
  [{}, '00000000a80425fb'],
  [{ capabilities: { add: ['NET_ADMIN', 'SYS_TIME'] } }, '00000000aa0435fb'],
  [{ capabilities: { drop: ['ALL'] } }, '0000000000000000'],
])('the capability mask in /proc matches the securityContext %j', async (securityContext, mask) => {
  const { sh } = await startPod({}, { securityContext });
  expect(await sh('grep CapPrm /proc/self/status')).toBe(`CapPrm:\t${mask}\n`);
});

test.each([
  ['a read-only root file system', { readOnlyRootFilesystem: true }, '30: Read-only file system'],
  ['another user', { runAsUser: 101 }, '13: Permission denied'],
])('with %s, nginx only starts if writable volumes are mounted', async (_, securityContext, why) => {
  const nginx = { image: 'nginx', command: undefined, securityContext };
  const { cluster } = await startPod({}, nginx);
  expect((await cluster.kubectl('logs demo')).stdout).toContain(
    `[emerg] 1#1: mkdir() "/var/cache/nginx/client_temp" failed (${why})`,
  );
  const volumes = ['cache', 'run'].map((name) => ({ name, emptyDir: {} }));
  const volumeMounts = [
    { name: 'cache', mountPath: '/var/cache/nginx' },
    { name: 'run', mountPath: '/run' },
  ];
  const withVolumes = await startPod({ volumes }, { ...nginx, volumeMounts });
  expect(withVolumes.cluster.pod('demo')?.status.containerStatuses?.[0]).toMatchObject({
    ready: true,
    restartCount: 0,
  });
});
