// @module-tag slow
import { expect, test } from 'vitest';
import {
  readSettings,
  type Settings,
  withSettings,
} from '../../../../src/browser/pictures/close-ups/settings.ts';
import { type Facts, statusLagOf } from '../../../../src/browser/pictures/close-ups/steps/pleg/facts.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/pleg.tsx';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { draw, play, programOf, runWith } from './play.ts';

const crashing = { script: 'nginx; sleep 5; exit 1' };

test('PLEG sees nginx running while kubectl still shows ContainerCreating', async () => {
  const { stops, at, text } = await play(closeUp);
  expect(stops).toEqual(['Running', 'Check', 'Later']);
  expect(at('Check').text).toContain('STATUS ContainerCreating');
  expect(text).toContain('READY 1/1 STATUS Running RESTARTS 0');
});

test('the arches are as wide as their back-offs are long', async () => {
  const { html } = await play(closeUp, crashing);
  const [ten = 0, twenty = 0] = new Set(
    [...html.matchAll(/ 308A([\d.]+) /g)].map(([, half]) => Number(half)),
  );
  expect(twenty / ten).toBeCloseTo(2, 1);
});

test('a crashing container restarts at once the first time, and then with a doubling backoff', async () => {
  const { facts, stops, at } = await play(closeUp, crashing);
  expect(stops).toEqual(['Running', 'Check', 'Crash', 'Notice', 'Restart', 'Wait', 'Loop']);
  expect(facts.lives[0]?.exit).toMatchObject({ code: 1, wasStopped: false });
  expect(at('Loop').text).toContain('kubelet waits 40 s nginx exit 1');
  expect(facts.lives.map(({ wait }) => wait?.seconds)).toEqual([undefined, 10, 20, 40]);
  expect(at('Crash').text).toContain('READY 1/1 STATUS Running RESTARTS 0');
  expect(at('Notice').text).toContain('READY 0/1 STATUS Error RESTARTS 0');
  expect(at('Restart').text).toContain('READY 1/1 STATUS Running RESTARTS 1');
  expect(at('Loop').text).toContain('READY 0/1 STATUS CrashLoopBackOff RESTARTS 3');
});

test('a container that succeeds gets no red cross', async () => {
  const { html, caption } = await play(closeUp, { script: 'nginx; sleep 5; exit 0' });
  expect(caption).toMatch(/^With Always, even a success brings a new container/);
  expect(html).not.toContain('<g data-tone="bad" transform');
  expect((await play(closeUp, crashing)).html).toContain('<g data-tone="bad" transform');
});

/** Kills nginx this many milliseconds into the run, in a Pod that doesn't restart. */
const killedAt = async (milliseconds: number): Promise<Facts> => {
  const kill = `await cluster.until({ time: '${milliseconds}ms' });\nawait cluster.ssh('node-1', 'pkill -9 nginx');`;
  const { facts } = await play(closeUp, (text, places) =>
    withSettings(text, { restartPolicy: 'Never' }, places).replace(/^await cluster\.until.*/m, kill),
  );
  return facts;
};

const hanging = { script: 'nginx; sleep 5; nginx -s stop; sleep 1000', probe: true };
const loading = (seconds: number): Settings => ({
  script: `sleep ${seconds}; nginx -g "daemon off;"`,
  probe: true,
});

test('PLEG notices a kill at its next check', async () => {
  expect((await killedAt(6200)).lives[0]).toMatchObject({
    startedAt: 1058,
    exit: { at: 6200, code: 137, noticedAt: 6583, storedAt: 6593, wasStopped: false },
  });
});

test('a kill just before a check is noticed quickly, and one just after it slowly', async () => {
  expect(statusLagOf(await killedAt(2500))).toBe(85);
  expect(statusLagOf(await killedAt(1600))).toBe(985);
  expect((await killedAt(1600)).lives).toHaveLength(1);
});

test('when nginx hangs, a readiness probe only keeps requests away', async () => {
  const { text, caption } = await play(closeUp, (text, places) =>
    withSettings(text, hanging, places).replace('livenessProbe', 'readinessProbe'),
  );
  expect(text).toContain('READY 0/1 STATUS Running RESTARTS 0');
  expect(caption).toBe('A readiness probe never restarts anything.');
});

test('when nginx hangs, a liveness probe restarts it each time', async () => {
  const { facts, stops } = await play(closeUp, hanging);
  expect(stops).toEqual(['Running', 'Check', 'Hang', 'Probes', 'Stop', 'Restart', 'Later']);
  expect(facts.lives.map(({ exit }) => exit?.failedProbe)).toEqual([
    'liveness',
    'liveness',
    'liveness',
    undefined,
  ]);
});

test('nginx survives two failed liveness probes while it loads, but not three', async () => {
  const survived = await play(closeUp, loading(10));
  expect(survived.at('Probes').caption).toBe('The liveness probe fails 2 times.');
  const stopped = await play(closeUp, loading(20));
  expect(stopped.text).toContain('STATUS CrashLoopBackOff');
});

test('without an exit, nginx keeps running', async () => {
  expect(draw(closeUp, await runWith('')).caption).toBe(
    'nginx keeps running, and PLEG keeps checking, once a second.',
  );
});

test('the picture shows the old and new container lists that PLEG compares', async () => {
  const book = await play(closeUp);
  expect(book.at('Check').text).toContain('last list no nginx new list nginx running ContainerStarted');
  expect(book.text).toContain('last list nginx running new list nginx running no difference');
  const crash = await play(closeUp, { script: 'nginx; sleep 5; exit 1' });
  expect(crash.at('Crash').text).toContain('last list nginx running new list not here yet');
  expect(crash.at('Notice').text).toContain('new list nginx exited ContainerDied');
});

test('with args, no script is selected, and choosing “runs” removes them', async () => {
  const withArgs = (card: string): string => card.replace('image: nginx', "$&\n      args: [sleep, '5']");
  const program = withArgs(programOf(closeUp));
  expect(readSettings(program, closeUp.settings)['script']).toBe('custom');
  expect(withSettings(program, { script: '' }, closeUp.settings)).toBe(programOf(closeUp));
  expect((await play(closeUp, withArgs)).caption).toBe(
    'With Always, even a success brings a new container, after a longer wait: CrashLoopBackOff.',
  );
});

test('the last caption blames a wrong probe for replacing an nginx that answers', async () => {
  expect((await play(closeUp, codeSolution({ probe: true }, ['port: 80', 'port: 81']))).caption).toBe(
    'nginx answers requests, but its liveness probe fails. The 10 s wait passed while it ran.',
  );
});

test('a probe that fails within 10 seconds shows the first back-off', async () => {
  const quick = codeSolution({ probe: true }, ['port: 80', 'port: 81'], ['Seconds: 5', 'Seconds: 1']);
  const { facts, caption } = await play(closeUp, quick);
  expect(facts.lives.find(({ wait }) => wait)?.wait?.seconds).toBe(10);
  expect(caption).toContain('so the kubelet replaces it.');
});

test.each([
  ['The probe passes.', { probe: true }],
  ['never restarts', codeSolution({ probe: true }, ['liveness', 'readiness'], ['port: 80', 'port: 81'])],
  [
    'not often enough',
    codeSolution({ probe: true }, ['port: 80', 'port: 81'], ['Seconds: 5', 'Seconds: 60']),
  ],
  ['really fails to answer', hanging],
  ['exits by itself', crashing],
])('a near miss of the third goal gets the hint “%s”', async (hint, change) => {
  expect((await play(closeUp, change, 2)).hint).toContain(hint);
});
