// @module-tag slow
/** Checks that each command has its flags, and each server its routes. */
import { spawnSync } from 'node:child_process';
import { expect, onTestFinished, test } from 'vitest';
import { newFolder, startClass } from '../workshop/server/started-class.ts';
import { ROOT, readCellFile, runOnePod, startService } from './running-service.ts';

const SERVICE_FLAGS =
  '--host=x --port=x --url=x --cert-dir=x --tls-cert=x --tls-key=x --tls-ca=x --name=x --namespace=x --image=x --quiet';

/** Each command's flags. An `x` stands for a flag's value. */
const flags = {
  book: '--port=x --host=x --class',
  serve:
    '--port=x --host=x --tls-san=x --data=x --kubeconfig=x --nodes=x --without=x --token-auth-file=x --disable-admission-plugins=x',
  webhook: `${SERVICE_FLAGS} --only-namespace=x --all-namespaces --validating`,
  extender: `${SERVICE_FLAGS} --config=x --weight=x --kubeconfig=x --manifests --scheduler-image=x`,
  trace: '--format=x --output=x --seed=x',
  why: '--namespace=x -nx --all-namespaces -A --filename=x -fx --config=x --context=x --kubeconfig=x',
  rehearse: '--json --format=x --namespace=x -nx --fail-on=x --quick --nodes=x --start=x --sigterm=x',
  mystery: '--seed=x --schema',
};

// A command stops at the first flag that it doesn't know. So if it names this one, it knows all the others.
const UNKNOWN_FLAG = '--unknown';
const REFUSAL = `Unknown option '${UNKNOWN_FLAG}'`;

test.each(Object.entries(flags))('one-pod %s has all of its flags', async (command, known) => {
  expect((await runOnePod(`${command} ${known} ${UNKNOWN_FLAG}`)).stderr).toContain(REFUSAL);
});

test('npm start has all of its flags', () => {
  const known = '--build --port=x --host=x --folder=x --base=x --no-isolation --webcontainers --strict-port';
  const args = ['scripts/serve.ts', ...known.split(' '), UNKNOWN_FLAG];
  expect(spawnSync(process.execPath, args, { cwd: ROOT, encoding: 'utf8' }).stderr).toContain(REFUSAL);
});

test.each([
  ['webhook', 'gate/add-team.ts', ['/mutate/add-team.example.com']],
  ['extender', 'handoff/prefer-quiet-nodes.ts', ['/filter', '/prioritize']],
])('one-pod %s has all of its routes', async (command, file, paths) => {
  const service = await startService(`${command} rule.ts`, { 'rule.ts': readCellFile(file) });
  onTestFinished(async () => void (await service.stop()));
  for (const path of ['/healthz', '/livez', '/readyz', '/metrics', ...paths])
    expect((await service.send(path)).status, path).not.toBe(404);
  expect((await service.send('/unknown')).status).toBe(404);
});

const classRoutes = {
  GET: 'lesson mysteries/x handouts/1 moment room submissions submissions/1 ranking plan participants participants.csv backup',
  POST: 'join submissions stream handouts finale',
  PUT: 'solved vote activity moment handled/1 ranking choice',
  DELETE: 'me handouts/1 participants',
};

test('the class server has all of its routes', async () => {
  const { ask } = await startClass(newFolder());
  const exists = async (method: string, path: string): Promise<boolean> =>
    !(await (await ask(method, path, '')).text()).includes('no such request');
  for (const [method, paths] of Object.entries(classRoutes))
    for (const path of paths.split(' ')) expect(await exists(method, path), `${method} ${path}`).toBe(true);
  expect(await exists('GET', 'unknown')).toBe(false);
});
