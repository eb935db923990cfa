/** Tests a mystery's game on the real engine, when the reader starts over while a command is still running. */

import { expect, onTestFinished, test, vi } from 'vitest';
import type { Micros } from '#engine';
import type { PageStore } from '../../../../src/browser/state/run/page-store.ts';
import { APPROVED } from '../../../../src/browser/state/run/run.ts';
import { Game } from '../../../../src/extras/mysteries/page/game.ts';
import { checkGoal } from '../../../../src/extras/mysteries/page/mystery-run.ts';
import { bookMystery } from '../../../../src/generator/content/mysteries.ts';
import type { RunningProgram } from '../../../../src/runtime/protocol.ts';
import { nodeStore } from '../../../browser/state/run/node-sandbox.ts';

// The test's store can't run a mystery's programs, so each start makes an empty cluster.
vi.mock('../../../../src/extras/mysteries/page/mystery-run.ts', () => ({
  async startCluster(store: PageStore) {
    const files = { 'main.ts': "import { Cluster } from '#engine';\nnew Cluster();" };
    await store.start({
      program: { files, entry: 'main.ts' },
      purpose: 'page',
      origin: APPROVED,
      title: 'the mystery',
    });
    return [];
  },
  checkGoal: vi.fn(async () => ({ solved: false, waited: 0, goals: [] })),
}));
vi.mock('../../../../src/browser/state/saved-work/note-progress.ts');

async function startGame(): Promise<Game> {
  const mystery = bookMystery('locked-out');
  const { store } = nodeStore();
  vi.spyOn(store.runtimes, 'warmEngine').mockResolvedValue();
  const game = new Game(store, { mystery, origin: 'book', key: 'locked-out' }, 1);
  onTestFinished(() => game.leave());
  await game.start();
  await game.terminal.value?.submit('create namespace before');
  return game;
}

/** Presses "Start over" during the next command that matches. Resolves once all commands have ended. */
async function startOverDuring(game: Game, command: RegExp, typed: string): Promise<void> {
  const { store } = game;
  const commands = vi.spyOn(store, 'command');
  const realm = store.realmOf(store.run.value?.id) as RunningProgram;
  const send = realm.command;
  let restart: Promise<void> | undefined;
  vi.spyOn(realm, 'command').mockImplementation((request, pace) => {
    if (command.test(request.kind === 'sleep' ? request.span : request.line)) {
      realm.kill();
      restart = game.startOver();
    }
    return send(request, pace);
  });
  await game.terminal.value?.submit(typed);
  await vi.waitUntil(() => restart !== undefined, { timeout: 30_000 });
  await restart;
  await Promise.all(commands.mock.results.map(({ value }) => value));
}

test('a typed command doesn’t reach the new cluster, and "Start over" can still be undone', async () => {
  const game = await startGame();
  await startOverDuring(game, /late/, 'create namespace late');
  expect(game.state.value.attempt.commands).toEqual([]);
  expect(game.state.value.undone?.commands?.[0]?.line).toBe('create namespace before');
  const { stdout } = await game.store.command({ kind: 'kubectl', line: 'get namespaces' });
  expect(stdout).not.toMatch(/before|late/);
});

test('the wait after a solution doesn’t reach the new cluster, and "Start over" can still be undone', async () => {
  const game = await startGame();
  vi.mocked(checkGoal).mockResolvedValueOnce({ solved: true, waited: 7_000_000 as Micros, goals: [] });
  await startOverDuring(game, /^7s$/, 'get pods');
  expect(game.state.value.attempt).toMatchObject({ ending: 'solved', commands: [] });
  expect(game.state.value.undone?.commands?.at(-1)?.line).toBe('get pods');
});
