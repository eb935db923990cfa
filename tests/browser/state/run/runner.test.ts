/** Tests the runner's cache, its consent, and that each run ends. */
import { expect, test } from 'vitest';
import { outcomeOf } from '../../../../src/browser/state/run/outcome.ts';
import type { Purpose } from '../../../../src/browser/state/run/purposes.ts';
import { APPROVED, type RunRequest } from '../../../../src/browser/state/run/run.ts';
import { Runner } from '../../../../src/browser/state/run/runner.ts';
import { FROM_LINK, OWN } from '../../../../src/browser/state/saved-work/origin.ts';
import { programOfText } from '../../../../src/runtime/card-text.ts';
import type { RunState } from '../../../../src/runtime/run/run-state.ts';
import { createFakeRuntime } from './fake-sandbox.ts';

const requestOf = (purpose: Purpose, code = ''): RunRequest => ({
  program: programOfText(code),
  purpose,
  origin: APPROVED,
});

function open(play?: (realm: RunState) => void) {
  const sandbox = createFakeRuntime(play);
  return { runner: new Runner(async () => '', sandbox), started: sandbox.started };
}

const failure = { reason: 'timeout' } as const;
test.each([
  ['a test that ends', 'test', undefined, 1],
  ['a test that throws', 'test', (realm: RunState) => realm.message({ type: 'ended', exitCode: 1 }), 1],
  ['Run', 'button', undefined, 2],
  ['a timeout', 'test', (realm: RunState) => realm.stopped('looping'), 2],
  ['our own failure', 'test', (realm: RunState) => realm.failed({ name: '', message: '', failure }), 2],
] as const)(
  'asking twice for %s (%s) starts the right number of programs',
  async (_, purpose, play, count) => {
    const { runner, started } = open(play);
    await runner.run(requestOf(purpose));
    await runner.run(requestOf(purpose));
    expect(started).toHaveLength(count);
  },
);

test('only code with the reader’s consent gets the network, and its result isn’t cached', async () => {
  const { runner, started } = open();
  const container = createFakeRuntime(undefined, 'webcontainer');
  for (const origin of [OWN, OWN, APPROVED]) await runner.run({ ...requestOf('test'), container, origin });
  expect([container.started.length, started.length]).toEqual([2, 1]);
});

test('someone else’s code doesn’t run, even if its result is cached', async () => {
  const { runner, started } = open();
  await runner.run(requestOf('test'));
  const run = await runner.run({ ...requestOf('test'), origin: FROM_LINK });
  expect([outcomeOf(run), started.length]).toEqual([{ kind: 'not run', failure: { reason: 'consent' } }, 1]);
});

test('the cache forgets the result that was used longest ago, and ends its program', async () => {
  const { runner, started } = open();
  const references = [];
  for (const code of 'abcd') references.push(await runner.runLive(requestOf('reference', code)));
  expect(references.map(({ isKilled }) => isKilled)).toEqual([true, false, false, false]);
  for (let count = 0; count < 100; count++)
    for (const code of ['often', `${count}`]) await runner.run(requestOf('test', code));
  await runner.run(requestOf('test', '0'));
  expect(started).toHaveLength(4 + 101 + 1);
});

test('a signal ends a run that never would, and doesn’t stop another caller’s', async () => {
  const { runner, started } = open(() => {});
  const first = new AbortController();
  const runs = [runner.run({ ...requestOf('test'), signal: first.signal }), runner.run(requestOf('test'))];
  first.abort();
  started[1]?.realm.message({ type: 'ended', exitCode: 0 });
  expect((await Promise.all(runs)).map(({ status }) => status)).toEqual(['stopped', 'done']);
});
