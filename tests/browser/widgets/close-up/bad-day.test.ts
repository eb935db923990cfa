/** Mixes edits, controls, commands, scrolling, slow runs and failed downloads in step 7, and checks each state of the page. */
import { expect, test, vi } from 'vitest';
import { buildScene } from '../../../../src/browser/pictures/close-ups/scene.ts';
import { readSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { Cell } from '../../../../src/browser/widgets/cell/cell.ts';
import { runCell } from '../../../../src/browser/widgets/cell/run-cell.ts';
import { EditTracker } from '../../../../src/browser/widgets/close-up/follow/edit-tracker.ts';
import { STEP_CARD } from '../../../../src/browser/widgets/close-up/step-card.tsx';
import { StepRuns } from '../../../../src/browser/widgets/close-up/step-runs.ts';
import { closeUpOf } from '../../../../src/generator/stills/still-close-up.ts';
import { editCard, inWebhook, replays } from '../../../explain/change/follow-edit.ts';
import { runText } from '../../pictures/close-ups/play.ts';
import { BadDay, SEEDS } from '../../state/run/bad-day.ts';

// `BadDay` waits for all imports, so forget any that an earlier file has left unfinished.
vi.hoisted(() => vi.resetModules());

const BOOK = editCard(7);
const [REDIS, TOO_LARGE, HALF_TYPED] = [
  editCard(7, inWebhook("nginx.image = 'redis';")),
  editCard(7, inWebhook("nginx.resources = { requests: { cpu: '64' } };")),
  editCard(7, inWebhook('nginx.image = ;')),
];

test.each(SEEDS)(
  'seed %i: the page shows one run, never blames the reader for our failure, and recovers',
  { tags: ['slow'] },
  async (seed) => {
    const closeUp = await closeUpOf('mutating-admission');
    const bookScene = buildScene(closeUp, await runText(BOOK));
    const day = new BadDay(seed, replays);
    const { pick, store } = day;
    const cell = new Cell({ key: closeUp.program, original: BOOK }, store, runCell, {
      kind: STEP_CARD,
      step: 7,
    });
    const runs = new StepRuns(closeUp, cell, bookScene, []);
    store.setClusterSource(runs);
    const { card } = runs;
    const tracker = new EditTracker(cell, runs);

    function check(): void {
      const [label, result] = [card.label.value?.text ?? '', cell.state.result.value];
      if (!result?.code.includes('image = ;')) {
        expect(label).not.toMatch(/^Your program/);
        expect(cell.status.value?.text ?? '').not.toMatch(/error|too long/);
      }

      // Without a label or a pending run, the picture is of the program that the output is from.
      const isMarked = card.isPending.value || label !== '' || cell.runs.running.value !== undefined;
      const isUnfinished = /^Didn’t run|another program$/.test(cell.status.value?.text ?? '');
      const isResultOld = result?.code !== cell.text.value || isUnfinished;
      if (!isMarked && !isResultOld) expect(card.program.value).toBe(result?.code);
      if (!card.isPending.value)
        expect(JSON.stringify(card.scene.value.facts).includes('redis')).toBe(
          card.program.value.includes("nginx.image = 'redis'"),
        );
      const verdict = !tracker.isStale.value && tracker.edit.value?.verdict;
      if (verdict) expect(/no node/.test(verdict), verdict).toBe(cell.text.value.includes("cpu: '64'"));
    }

    const scrollTo = (to: 'card' | '#opening'): void =>
      runs.dispatch({ type: 'scrolled', to, distance: 900, isUsedBelow: false });
    const actions: readonly (() => unknown)[] = [
      () => cell.write(pick([BOOK, REDIS, TOO_LARGE, HALF_TYPED])),
      () => cell.write(pick([REDIS, TOO_LARGE])),
      () => void runs.set({ disabled: pick([[], ['DefaultTolerationSeconds']]) }),
      () => void store.command({ kind: 'kubectl', line: 'get pods' }),
      () => scrollTo(pick(['card', '#opening'])),
      () => void cell.run(),
      () => (day.isOffline = !day.isOffline),
    ];
    await cell.whenOpen();
    for (let turn = 0; turn < 30; turn++) {
      await pick(actions)();
      await day.pass(pick([10, 100, 700, 3_000]), check);
    }

    [day.isOffline, day.isBusy] = [true, false];
    await day.pass(10_000, check);
    scrollTo('#opening');
    void runs.set({ disabled: ['Priority'] });
    await day.pass(1_000, check);
    expect(runs.state.value.label.value?.text).toMatch(/^Couldn’t load/);
    day.isOffline = false;
    await day.pass(6_000, check);
    expect(runs.state.value.label.value).toBeUndefined();
    expect(readSettings(runs.state.value.program.value, closeUp.settings)).toMatchObject({
      disabled: ['Priority'],
    });

    scrollTo('card');
    day.isOffline = true;
    cell.write(`${TOO_LARGE}\n// Mine.`);
    await day.pass(1_000, check);
    expect([cell.status.value?.text, card.label.value?.action?.label]).toEqual(['Didn’t run', 'Try again']);
    day.isOffline = false;
    await day.pass(6_000, check);
    expect(card.judgedScene.value).toBe(card.scene.value);
    expect([card.program.value, card.label.value, tracker.isStale.value]).toEqual([
      cell.text.value,
      undefined,
      false,
    ]);
    expect(tracker.edit.value?.verdict).toMatch(/no node/);
  },
);

test('a command that fails offline leaves the picture alone, and lets a failed control recover', async () => {
  const closeUp = await closeUpOf('mutating-admission');
  const bookScene = buildScene(closeUp, await runText(BOOK));
  const day = new BadDay(1, replays);
  const cell = new Cell({ key: closeUp.program, original: BOOK }, day.store, runCell, {
    kind: STEP_CARD,
    step: 7,
  });
  const runs = new StepRuns(closeUp, cell, bookScene, []);
  day.store.setClusterSource(runs);
  const wait = (ms: number): Promise<void> => day.pass(ms, () => {});
  async function failCommand(): Promise<void> {
    const answer = day.store.command({ kind: 'kubectl', line: 'get pods' });
    await wait(500);
    expect((await answer).stderr).toMatch(/^Couldn’t load/);
  }

  [day.isOffline, day.isBusy] = [true, false];
  await failCommand();
  expect(runs.state.value.label.value).toBeUndefined();

  void runs.set({ disabled: ['Priority'] });
  await wait(500);
  await failCommand();
  expect(runs.state.value.label.value?.text).toMatch(/^Couldn’t load/);
  day.isOffline = false;
  await wait(6_000);
  expect(runs.state.value.label.value).toBeUndefined();
  expect(readSettings(runs.state.value.program.value, closeUp.settings)).toMatchObject({
    disabled: ['Priority'],
  });
});
