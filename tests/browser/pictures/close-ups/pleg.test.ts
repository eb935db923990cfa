// @module-tag slow
import { expect, test } from 'vitest';
import { readSettings, withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { statusLagOf } from '../../../../src/browser/pictures/close-ups/steps/pleg/facts.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/pleg.tsx';
import { closeUp as version1 } from '../../../../src/browser/pictures/close-ups/version-1/pleg.tsx';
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

test('PLEG notices a kill at its next check', async () => {
  expect((await play(version1)).facts.lives[0]).toMatchObject({
    startedAt: 1056,
    exit: { at: 6200, code: 137, noticedAt: 6583, storedAt: 6593, wasStopped: false },
  });
});

test('a kill just before a check is noticed quickly, and one just after it slowly', async () => {
  const killedAt = async (killAtMs: number) => (await play(version1, { killAtMs, restart: false })).facts;
  expect(statusLagOf(await killedAt(2500))).toBe(85);
  expect(statusLagOf(await killedAt(1600))).toBe(985);
  expect((await killedAt(1600)).lives).toHaveLength(1);
});

test('when nginx hangs, a readiness probe only keeps requests away', async () => {
  const { text, caption, hint } = await play(version1, { trouble: 'hang', probe: 'readiness' });
  expect(text).toContain('READY 0/1 STATUS Running RESTARTS 0');
  expect(caption).toBe('A readiness probe never restarts anything.');
  expect(hint).toBe('Nothing ended the container. What could?');
});

test('when nginx hangs, a liveness probe restarts it once', async () => {
  const { facts, stops, hint } = await play(version1, { trouble: 'hang', probe: 'liveness' });
  expect(stops).toEqual(['Running', 'Check', 'Hang', 'Probes', 'Stop', 'Restart', 'Later']);
  expect(facts.lives.map(({ exit }) => exit?.failedProbe)).toEqual(['liveness', undefined]);
  expect(hint).toBe('A restart cured that. What can’t it cure?');
});

test('nginx survives two failed liveness probes while it loads, but not three', async () => {
  const survived = await play(version1, { trouble: 'slow', probe: 'liveness' });
  expect(survived.at('Probes').caption).toBe('The liveness probe fails 2 times.');
  expect(survived.hint).toBe('Close. It takes three failures in a row.');
  const stopped = await play(version1, { trouble: 'slower', probe: 'liveness' });
  expect(stopped.text).toContain('STATUS CrashLoopBackOff');
  expect(stopped.isGoalMet).toBe(true);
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
