// @module-tag slow
import { expect, test } from 'vitest';
import { readSettings, withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { BELT_Y } from '../../../../src/browser/pictures/close-ups/steps/rollout/column.tsx';
import { countLostRequests, gapsOf } from '../../../../src/browser/pictures/close-ups/steps/rollout/facts.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/rollout.tsx';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { draw, play, programOf, runText } from './play.ts';

test.each([{}, { hasProbe: true }])('with %j, only the old Pod loses requests', async (settings) => {
  const { facts, caption } = await play(closeUp, settings);
  expect(facts.backends.map(({ label }) => label)).toEqual(['old', 'new']);
  expect(facts.lost.stopped).toBeGreaterThan(0);
  expect(facts.lost.stopped).toBe(countLostRequests(facts));
  expect(caption).toContain('still led to a stopped Pod');
});

test('the old Pod stops a second before kube-proxy removes its rule', async () => {
  const { at } = await play(closeUp);
  const rules = (stop: string): number => at(stop).text.match(/rule (?:old|new)/g)?.length ?? 0;
  expect(['Start', 'Delete', 'Wait', 'Sync'].map(rules)).toEqual([1, 2, 2, 1]);
  expect(at('Ready').text).toMatch(/old listens.*new listens/);
  expect(at('Delete').text).toMatch(/old stopped.*new listens/);
  expect(at('Sync').caption).toBe('After 1.0\u00a0s, kube-proxy removes the old rule.');
});

test('with more replicas, the Pods are numbered, and the old ones still lose requests', async () => {
  const { facts } = draw(closeUp, await runText(programOf(closeUp).replace('replicas: 1', 'replicas: 2')));
  expect(facts.backends.map(({ label }) => label)).toEqual(['old 1', 'old 2', 'new 1', 'new 2']);
  expect(facts.lost.stopped).toBeGreaterThan(0);
});

test('each lost request falls in a period when its Pod has a kube-proxy rule but isn’t listening', async () => {
  const { facts } = await play(closeUp, { startSeconds: 2 });
  const lost = facts.requests.filter(([, , isAnswered]) => !isAnswered);
  expect(lost).toHaveLength(countLostRequests(facts));
  expect(Math.min(facts.lost.early, facts.lost.stopped)).toBeGreaterThan(0);
  for (const [at, index] of lost) {
    const backend = facts.backends[index];
    // Allow 2 ms, because a connection takes a millisecond, and times are rounded.
    expect(backend && gapsOf(backend).some(({ from, to }) => from - 2 <= at && at <= to)).toBe(true);
  }
});

test('with a readiness probe and a preStop sleep, rolling out a slow-starting nginx loses no requests', async () => {
  const { facts, caption, isGoalMet } = await play(closeUp, {
    startSeconds: 3,
    hasProbe: true,
    preStopSeconds: 5,
  });
  expect(facts.backends.flatMap(gapsOf)).toEqual([]);
  expect(caption).toContain('No request is lost:');
  expect(isGoalMet).toBe(false);
});

test.each([
  [1, false, undefined],
  [2, true, undefined],
  [3, false, 'None is lost. Would a shorter sleep do?'],
  [5, false, 'None is lost. Would a shorter sleep do?'],
])(
  'only the shortest preStop sleep that loses no request meets the goal (%i s: %s)',
  async (preStopSeconds, isGoalMet, hint) => {
    expect(await play(closeUp, { preStopSeconds })).toMatchObject({ isGoalMet, hint });
  },
);

test.each([
  [{ startSeconds: 2 }, 'The old Pod still stops too soon.'],
  [{ preStopSeconds: 3 }, 'The old Pod is safe. What about the new?'],
])('%j alone doesn’t reach the goal', async (settings, hint) => {
  expect(await play(closeUp, settings, 1)).toMatchObject({ isGoalMet: false, hint });
});

test('the preStop control writes the block that a reader would type, and reads it', () => {
  const typed = programOf(closeUp).replace(
    'image: nginx',
    `image: nginx
        lifecycle:
          preStop:
            sleep:
              seconds: 3`,
  );
  expect(withSettings(programOf(closeUp), { preStopSeconds: 3 }, closeUp.settings)).toBe(typed);
  expect(readSettings(typed, closeUp.settings)).toMatchObject({ preStopSeconds: 3 });
});

test.each([
  ['delete pod -l app=web', 'New', 'Only now is a new Pod created.'],
  ['rollout restart deployment shop', 'End', 'No Pod is replaced in this run, and no request is lost.'],
])('%s isn’t described as a rollout', async (command, stop, caption) => {
  const { at } = await play(closeUp, codeSolution({}, ['rollout restart deployment web', command]));
  expect(at(stop).caption).toBe(caption);
});

test.each([3, 5])(
  'with Recreate and %d replicas, the caption says that the old Pods were deleted first',
  async (replicas) => {
    const { caption } = await play(closeUp, (text) =>
      text.replace('replicas: 1', `replicas: ${replicas}\n  strategy: { type: Recreate }`),
    );
    expect(caption).toMatch(/lost: the old Pods were deleted before a new one existed/);
  },
);

test('no request is drawn past the old Pod’s kube-proxy rule before the new Pod has one', async () => {
  const [wide = ''] = (await play(closeUp)).at('Ready').html.split('</svg><svg');
  const placesAt = (y: number): number[] =>
    Array.from(wide.matchAll(new RegExp(`translate\\(([\\d.]+) ${y}\\)`, 'g')), ([, x]) => Number(x));
  const requests = placesAt(BELT_Y - 4);
  const rules = placesAt(BELT_Y + 4);
  expect(rules).toHaveLength(1);
  expect(requests).not.toEqual([]);
  expect(Math.max(...requests)).toBeLessThanOrEqual(Math.max(...rules));
});
