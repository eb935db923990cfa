/**
 * Tests how the kubelet reacts when a reader changes Pods and nodes in the terminal. The engine's tests cover
 * the same in Node.js, so these only run in `npm run soak`.
 */
import type { Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { kubectl } from './run-column.ts';
import { jumpToEnd } from './terminal.ts';

/** Runs the commands as one line in the terminal, waits for them to finish, and returns their output. */
async function type(page: Page, ...commands: string[]): Promise<string> {
  const done = `done ${await page.locator('#terminal .answer').count()}`;
  await kubectl(page, [...commands, `echo ${done}`].join('; '));
  const answer = page.locator('#terminal .answer').last();
  await expect(answer).toContainText(done, { timeout: 60_000 });
  return (await answer.textContent()) ?? '';
}

const runWith = (name: string, container: object, spec: object = {}): string =>
  `kubectl run ${name} --image nginx --overrides '${JSON.stringify({
    spec: { containers: [{ name, image: 'nginx', ...container }], ...spec },
  })}'`;

test.beforeEach(async ({ page }) => {
  await page.goto('5-first-breath/pleg/');
  await jumpToEnd(page);
});

test('failing liveness and startup probes restart a container, and a failing readiness probe keeps it unready', {
  tag: '@soak',
}, async ({ page }) => {
  const probe = { httpGet: { path: '/none', port: 80 }, periodSeconds: 3 };
  const pods = ['liveness', 'readiness', 'startup'].map((kind) => runWith(kind, { [`${kind}Probe`]: probe }));
  expect(await type(page, ...pods, 'sleep 13', 'kubectl get pods')).toMatch(
    /liveness +1\/1 +Running +1 .*readiness +0\/1 +Running +0 .*startup +0\/1 +Running +1 /s,
  );
  expect(await type(page, 'kubectl describe pod liveness')).toContain(
    'failed liveness probe, will be restarted',
  );
});

test('describe shows a typo in the command, the image or the name of a ConfigMap', { tag: '@soak' }, async ({
  page,
}) => {
  const text = await type(
    page,
    runWith('a', { command: ['ngnix'] }),
    runWith('b', { image: 'nginx:lastest' }),
    runWith('c', { envFrom: [{ configMapRef: { name: 'setings' } }] }),
    'sleep 4',
    'kubectl describe pods --show-events | grep Warning',
  );
  expect(text).toMatch(
    /"ngnix": executable file not found.*Failed to pull image.*configmap "setings" not found/s,
  );
});

test('logs, exec, attach, cp and port-forward reach the container', { tag: '@soak' }, async ({ page }) => {
  const talker = runWith('talker', { command: ['sh', '-c', 'echo early; sleep 5; echo late'] });
  // Send these as one line. Time passes between lines, so the container could exit before `attach`.
  const talk = [
    'kubectl logs -f talker',
    'sleep 2',
    'kubectl logs talker --previous',
    'kubectl attach talker',
  ];
  expect(await type(page, runWith('web', {}), talker, 'sleep 3', ...talk)).toMatch(
    /early\s+late\s*early\s+late\s*All commands.*late/s,
  );
  expect(await type(page, 'kubectl exec web -- nope')).toContain('executable file not found');
  const home = '/usr/share/nginx/html/index.html';
  expect(
    await type(page, 'echo mine > page', `kubectl cp page web:${home}`, `kubectl exec web -- cat ${home}`),
  ).toContain('mine');
  expect(await type(page, 'kubectl port-forward web 8080:80 & sleep 1', 'curl -s localhost:8080')).toContain(
    'mine',
  );
  await kubectl(page, 'curl -s localhost:8080');
  await expect(page.locator('#terminal .command').last()).toHaveText('$ curl -s localhost:8080');
});

test('init containers and hooks run in order, and a crashing container restarts with backoff', {
  tag: '@soak',
}, async ({ page }) => {
  const initContainers = [
    { name: 'side', image: 'nginx', restartPolicy: 'Always' },
    { name: 'setup', image: 'nginx', command: ['sleep', '3'] },
  ];
  const app = {
    command: ['sh', '-c', 'sleep 1; cat /tmp/note; exit 42'],
    lifecycle: { postStart: { exec: { command: ['sh', '-c', 'echo hooked > /tmp/note'] } } },
    restartPolicy: 'Never',
    restartPolicyRules: [{ action: 'Restart', exitCodes: { operator: 'In', values: [42] } }],
  };
  const status = 'kubectl get pod app';
  expect(await type(page, runWith('app', app, { initContainers }), 'sleep 3', status)).toContain('Init:1/2');
  expect(await type(page, 'sleep 12', status, 'kubectl logs app')).toMatch(/1\/2 +\w+ +1 \(.*hooked/s);
  expect(await type(page, 'sleep 15', status)).toMatch(/1\/2 +\w+ +2 \(/);
});

test('a node is NotReady without containerd, and loses its Pods without a kubelet', { tag: '@soak' }, async ({
  page,
}) => {
  await type(page, 'ssh node-1 systemctl stop containerd', 'sleep 60');
  expect(await type(page, 'kubectl describe node node-1')).toContain('container runtime is down');
  await type(page, 'ssh node-1 systemctl start containerd', 'sleep 20');
  expect(await type(page, 'kubectl get node node-1')).toMatch(/node-1 +Ready/);
  const taints = 'kubectl describe node node-1 | grep Taints';
  expect(await type(page, 'ssh node-1 systemctl stop kubelet', 'sleep 35', taints)).toContain('<none>');
  expect(await type(page, 'sleep 330', taints, 'kubectl get pods')).toMatch(/unreachable.*Terminating/s);
});

test('a deleted Pod gets its signal and its grace period, unless it is deleted by force', {
  tag: '@soak',
}, async ({ page }) => {
  const stubborn = { command: ['sh', '-c', 'trap "echo got QUIT" QUIT; while true; do sleep 1; done'] };
  await type(page, runWith('slow', stubborn), runWith('forced', stubborn), 'sleep 3');
  await type(page, 'kubectl delete pod slow --wait=false', 'kubectl delete pod forced --force');
  expect(await type(page, 'kubectl get pod forced')).toContain('NotFound');
  expect(await type(page, 'sleep 20', 'kubectl logs slow', 'kubectl get pods')).toMatch(
    /got QUIT.*Terminating/s,
  );
  expect(await type(page, 'sleep 12', 'kubectl get pod slow')).toContain('NotFound');
});
