/** Tests the container that `kubectl debug` builds, and what kubectl prints while it waits for it. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { createPod, nginx, shellContainer } from '../kubelet/pods.ts';

const securityContext = { runAsUser: 101, capabilities: { add: ['CHOWN'], drop: ['KILL'] } };
const web = { ...nginx, securityContext, env: [{ name: 'A', value: 'a' }], stdin: true };

/** Copies a Pod with `kubectl debug`. Returns the copy's spec, and kubectl's stderr. */
async function copy(flags: string, spec: object = {}, files: Record<string, string> = {}) {
  const cluster = new Cluster({ nodes: 1 });
  await createPod(cluster, 'site', { containers: [web], ...spec });
  const { stderr } = await cluster.kubectl(`debug site --copy-to=copy ${flags} -- sleep 60`, { files });
  return { spec: cluster.pod('copy')?.spec, stderr };
}

test.each([
  ['general', { runAsUser: 101, capabilities: { add: ['CHOWN', 'SYS_PTRACE'], drop: ['KILL'] } }],
  ['netadmin', { runAsUser: 101, capabilities: { add: ['CHOWN', 'NET_ADMIN', 'NET_RAW'], drop: ['KILL'] } }],
  ['sysadmin', { ...securityContext, privileged: true }],
  ['legacy', securityContext],
  ['baseline', undefined],
  [
    'restricted',
    {
      capabilities: { drop: ['ALL'] },
      runAsNonRoot: true,
      allowPrivilegeEscalation: false,
      seccompProfile: { type: 'RuntimeDefault' },
    },
  ],
])('the profile %s adds to, or clears, a copied container’s security context', async (profile, expected) => {
  const { spec } = await copy(`-c web --profile=${profile}`);
  expect(spec?.containers[0]?.securityContext).toEqual(expected);
});

test('--custom is a strategic merge patch of the copied container', async () => {
  const custom = 'env: [{ name: B, value: 1 }]\nsecurityContext: { runAsUser: 0 }\nargs: []';
  const { spec } = await copy('-c web --custom=custom.yaml', {}, { 'custom.yaml': custom });
  expect(spec?.containers[0]).toMatchObject({
    env: [
      { name: 'B', value: '1' },
      { name: 'A', value: 'a' },
    ],
    securityContext: { runAsUser: 0, capabilities: { add: ['CHOWN', 'SYS_PTRACE'] } },
  });
});

test.each([
  ['image: busybox', 'are not modifiable via custom profile'],
  ['env: B', 'custom.yaml does not contain a valid container spec'],
])('--custom rejects %s', async (custom, message) => {
  expect((await copy('-c web --custom=custom.yaml', {}, { 'custom.yaml': custom })).stderr).toContain(
    message,
  );
});

test('a copy keeps shareProcessNamespace: false, and only has stdin with -i', async () => {
  const { spec } = await copy('-c web', { shareProcessNamespace: false });
  expect(spec?.shareProcessNamespace).toBe(false);
  expect(spec?.containers[0]?.stdin).toBeUndefined();
});

test('--container can name an init container of the copy', async () => {
  const { spec } = await copy('-c setup', { initContainers: [shellContainer('setup', 'false')] });
  expect(spec?.containers).toHaveLength(1);
  expect(spec?.initContainers).toMatchObject([
    { command: ['sleep', '60'], securityContext: { capabilities: { add: ['SYS_PTRACE'] } } },
  ]);
});

test('debug warns that a Pod’s non-root user can’t use the profile’s capabilities', async () => {
  const spec = { securityContext: { runAsUser: 101 } };
  expect((await copy('--image=busybox', spec)).stderr).toMatch(/^Warning: Non-root user is configured/);
  expect((await copy('--image=busybox --profile=baseline', spec)).stderr).toBe('');
});

test.each([
  ['site --image=busybox', /^Warning: container look: container has runAsNonRoot and image will run as root/],
  ['site --image=busybx', /^Warning: container look: .*failed to resolve/],
  ['site --image=busybx --copy-to=copy', /^Warning: container look: Back-off pulling image "busybx"/m],
  ['node/node-1 --image=busybx', /^Warning: container look: Back-off pulling image "busybx"/m],
  ['site --image=busybox --quiet', /^$/],
])('debug %s prints why the container waits, unless it’s quiet', async (flags, expected) => {
  const cluster = new Cluster({ nodes: 1 });
  await createPod(cluster, 'site', {
    securityContext: { runAsNonRoot: true },
    containers: [{ ...nginx, image: 'nginxinc/nginx-unprivileged' }],
  });
  await cluster.until({ pod: 'site', condition: 'Ready' });
  const { stderr } = await cluster.kubectl(`debug ${flags} -i -c look -- id`, { interruptAfter: '30s' });
  expect(stderr).toMatch(expected);
});
