/**
 * The engine defers running nginx's program when `canDefer` allows it. These tests check that the Pod's
 * status and log are the same with and without that optimization.
 */
import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Cluster } from '#engine';
import { deferral } from '../../src/containerd/tasks/deferred-program.ts';
import { createPod, nginx, output } from '../kubelet/pods.ts';
import { scaleForSoak } from '../soak.ts';

interface Edit {
  readonly container?: object;
  readonly spec?: object;
}

const variables = (values: Record<string, string>): Edit => ({
  container: { env: Object.entries(values).map(([name, value]) => ({ name, value })) },
});
const limits = (values: object): Edit => ({ container: { resources: { limits: values } } });
const mounted = (name: string, mountPath: string, source: object): Edit => ({
  container: { volumeMounts: [{ name, mountPath }] },
  spec: { volumes: [{ name, ...source }] },
});

const edits: readonly Edit[] = [
  {},
  variables({ PATH: 'tools' }),
  variables({ PATH: '' }),
  variables({ HOME: '/nowhere', TZ: 'EST5' }),
  variables({
    NGINX_ENVSUBST_TEMPLATE_DIR: '/etc/nginx',
    NGINX_ENVSUBST_TEMPLATE_SUFFIX: '.conf',
    NGINX_ENVSUBST_OUTPUT_DIR: '/etc/nginx/conf.d',
  }),
  limits({ memory: '5Mi' }),
  limits({ memory: '9Mi', cpu: '1m' }),
  limits({ 'ephemeral-storage': '1' }),
  limits({ 'ephemeral-storage': '1Gi' }),
  mounted('empty', '/etc/nginx', { emptyDir: {} }),
  mounted('kube-api-access-own', '/etc/nginx', { projected: { sources: [] } }),
  { container: { terminationMessagePath: '/etc/nginx/nginx.conf' } },
  { container: { image: 'nginx:alpine', tty: true } },
  { container: { workingDir: 'tmp' } },
  { container: { securityContext: { readOnlyRootFilesystem: true } } },
  { container: { securityContext: { capabilities: { drop: ['ALL'] } } } },
  { spec: { securityContext: { runAsUser: 1000 } } },
  { spec: { resources: { limits: { memory: '3Mi' } } } },
  { spec: { hostNetwork: true } },
  { spec: { hostUsers: false } },
  { spec: { restartPolicy: 'Never', automountServiceAccountToken: false } },
  { spec: { initContainers: [{ ...nginx, name: 'sidecar', restartPolicy: 'Always' }] } },
];

async function statusWith(chosen: readonly Edit[]): Promise<object> {
  const cluster = new Cluster({ nodes: 1 });
  const container = Object.assign({ ...nginx }, ...chosen.map((edit) => edit.container));
  await createPod(
    cluster,
    'web',
    Object.assign({ containers: [container] }, ...chosen.map(({ spec }) => spec)),
  );
  await cluster.sleep('25s');
  const { phase, reason, containerStatuses: [status] = [] } = cluster.pod('web')?.status ?? {};
  const exitCode = (status?.state?.terminated ?? status?.lastState?.terminated)?.exitCode;
  return { phase, reason, ready: status?.ready, restarts: status?.restartCount, exitCode };
}

async function expectSameStatus(chosen: readonly Edit[]): Promise<void> {
  const usual = await statusWith(chosen);
  const spy = vi.spyOn(deferral, 'canDefer').mockReturnValue(false);
  onTestFinished(() => spy.mockRestore());
  const upFront = await statusWith(chosen);
  spy.mockRestore();
  expect(usual).toEqual(upFront);
}

test.each(edits)('deferring nginx doesn’t change the Pod’s status with %j', { tags: ['slow'] }, (edit) =>
  expectSameStatus([edit]),
);

test('deferring nginx doesn’t change the Pod’s status with several random edits', { tags: ['slow'] }, () => {
  const others = edits.filter(({ container, spec }) => !(container && spec));
  const chosen = fc.shuffledSubarray(others, { minLength: 2, maxLength: 3 });
  const expectSameIfValid = (some: readonly Edit[]): Promise<void> =>
    expectSameStatus(some).catch((error) => {
      // Draw another sample if the API server rejects this one, such as `hostNetwork` without `hostUsers`.
      fc.pre(error.status?.reason !== 'Invalid');
      throw error;
    });
  return fc.assert(fc.property(chosen, expectSameIfValid), { numRuns: scaleForSoak(12) });
});

test.each([
  ['set image pod/web web=nginx:1.29', 'logs web --previous'],
  [`patch pod web -p '{"spec":{"activeDeadlineSeconds":10}}'`, 'logs web'],
])('an nginx that nothing has used leaves its whole log after “%s”', async (stop, logs) => {
  const cluster = new Cluster({ nodes: 1 });
  for (const command of ['run web --image nginx:1.27', stop]) {
    await cluster.kubectl(command);
    await cluster.sleep('20s');
  }
  expect(await output(cluster, logs)).toMatch(/ready for start up.*nginx\/1\.27.*SIGQUIT/s);
});
