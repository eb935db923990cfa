/** Tests how a securityContext becomes runc's config.json. See "hardened" in recordings/story/runc.json. */
import { expect, test } from 'vitest';
import { Cluster, type OciSpec, type SecurityContext } from '../../src/index.ts';

async function specWith(securityContext: SecurityContext, podSecurityContext = {}): Promise<OciSpec> {
  const cluster = new Cluster();
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'a' },
    spec: {
      securityContext: podSecurityContext,
      containers: [{ name: 'c', image: 'nginx', securityContext }],
    },
  });
  await cluster.until({ pod: 'a', phase: 'Running' });
  return cluster.containerSpec('a', 'c');
}

test('a hardened container has its Pod’s user, no capabilities and a read-only root file system', async () => {
  const { process, root } = await specWith(
    {
      readOnlyRootFilesystem: true,
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
    },
    { runAsNonRoot: true, runAsUser: 101, runAsGroup: 101 },
  );
  expect(process).toMatchObject({
    user: { uid: 101, gid: 101, additionalGids: [101] },
    capabilities: {},
    noNewPrivileges: true,
  });
  expect(process.capabilities).toEqual({});
  expect(root).toEqual({ path: 'rootfs', readonly: true });
});

test.each<[string, SecurityContext, number, string[]]>([
  ['none is dropped', {}, 14, ['CAP_CHOWN', 'CAP_KILL']],
  [
    'all are dropped and one is added',
    { capabilities: { drop: ['ALL'], add: ['NET_BIND_SERVICE'] } },
    1,
    ['CAP_NET_BIND_SERVICE'],
  ],
  [
    'one is dropped and another is added',
    { capabilities: { drop: ['net_raw'], add: ['SYS_TIME'] } },
    14,
    ['CAP_SYS_TIME'],
  ],
  [
    'all are added and one is dropped',
    { capabilities: { add: ['ALL'], drop: ['CHOWN'] } },
    40,
    ['CAP_SYS_ADMIN'],
  ],
])('a container has the expected capabilities when %s', async (_case, securityContext, count, some) => {
  const { bounding = [] } = (await specWith(securityContext)).process.capabilities;
  expect(bounding).toHaveLength(count);
  expect(bounding).toEqual(expect.arrayContaining(some));
});

test('a container’s runAsUser overrides its Pod’s, and the groups come from the Pod', async () => {
  const { process } = await specWith(
    { runAsUser: 7 },
    { runAsUser: 101, fsGroup: 2000, supplementalGroups: [3000] },
  );
  expect(process.user).toEqual({ uid: 7, gid: 0, additionalGids: [0, 2000, 3000] });
});

test('containerSpec says what to wait for if the container doesn’t exist yet', async () => {
  await expect(new Cluster().containerSpec('a')).rejects.toThrow(
    "a doesn't have a container yet. Wait for it with await cluster.until({ pod: 'a', phase: 'Running' }).",
  );
});
