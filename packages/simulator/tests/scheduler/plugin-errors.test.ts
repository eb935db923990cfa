/** Tests that following the advice in the error for a plugin's invalid result fixes the plugin. */
import { afterEach, expect, test, vi } from 'vitest';
import { type AnyPlugin, host, type NodeInfo, type PluginNodeScore, Status } from '#engine';
import { fakeApi, node, pod } from './fake-api.ts';

afterEach(() => void vi.restoreAllMocks());

/**
 * Schedules a Pod with a plugin made of `members`, and returns the error and the chosen node. The built-in
 * plugins prefer `large`, so `small` shows that this plugin worked.
 */
async function tryPlugin(members: object): Promise<{ advice: string | undefined; node: string | undefined }> {
  const readerError = vi.spyOn(host, 'readerError').mockImplementation(() => {});
  const api = fakeApi({
    nodes: [node('large', { cpu: '8' }), node('small', { cpu: '2' })],
    plugins: [{ plugin: { name: 'Mine', ...members } as AnyPlugin, weight: 3 }],
  });
  await api.run(async () => {
    await api.scheduler.start();
    api.put(pod('nginx', { cpu: '1' }));
    await api.sim.sleep('100ms');
  });
  const error = readerError.mock.lastCall?.[1] as Error | undefined;
  readerError.mockClear();
  return { advice: error?.message, node: api.pod('nginx')?.spec.nodeName };
}

const scoring = (small: unknown, large: unknown = 0) => ({
  score: (_: unknown, { name }: NodeInfo) => (name === 'small' ? small : large),
});
const normalizing = (change: (score: number) => number) => ({
  ...scoring(2000, -5),
  normalizeScore(scores: PluginNodeScore[]) {
    for (const entry of scores) entry.score = change(entry.score);
  },
});
const clamped = (score: number): number => Math.min(100, Math.max(0, score));
const filtering = (yes: unknown, no: unknown) => ({
  filter: (_: unknown, { name }: NodeInfo) => (name === 'small' ? yes : no),
});

test.for<[advice: string, wrong: object, followed: object]>([
  ['Use Math.round(…)', scoring(66.6), scoring(Math.round(66.6))],
  ['or Math.floor(…)', scoring(66.6), scoring(Math.floor(66.6))],
  ['a whole number from 0 to 100', scoring(true, false), scoring(100)],
  ['a whole number from 0 to 100', scoring(1e20), scoring(100)],
  ['Use Math.min(100, Math.max(0, …))', scoring(2000, -5), scoring(clamped(2000), clamped(-5))],
  ['add normalizeScore to your plugin', scoring(2000, -5), normalizing((score) => (score > 0 ? 100 : 0))],
  ['There, set each entry.score to Math.min(100, Math.max(0, …))', normalizing(Number), normalizing(clamped)],
  [
    'normalizeScore returned -0.25, but a score has to be a whole number. Use Math.round(…)',
    normalizing((score) => score / 20),
    normalizing((score) => Math.round(score / 20)),
  ],
  [
    'Change each entry of the list',
    {
      ...scoring(2000),
      normalizeScore: (scores: PluginNodeScore[]) => scores.map(({ score }) => clamped(score)),
    },
    normalizing(clamped),
  ],
  [
    "undefined for Success, or a Status such as Status.unschedulable('why')",
    filtering(true, false),
    filtering(undefined, Status.unschedulable('why')),
  ],
  ['undefined for Success', { ...scoring(100), preScore: () => true }, { ...scoring(100), preScore() {} }],
  [
    'or Status.skip()',
    { preScore: () => false },
    { ...filtering(undefined, Status.unschedulable()), preScore: Status.skip },
  ],
  ['Remove async', { async preEnqueue() {} }, { ...scoring(100), preEnqueue() {} }],
])('following the advice “%s” fixes the plugin', async ([advice, wrong, followed]) => {
  expect(await tryPlugin(wrong)).toEqual({ advice: expect.stringContaining(advice), node: undefined });
  expect(await tryPlugin(followed)).toEqual({ advice: undefined, node: 'small' });
});
