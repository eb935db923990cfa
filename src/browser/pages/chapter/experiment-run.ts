/** Runs a chapter's experiment on a fresh cluster with the reader's files. Nothing here is saved. */
import { computed, type ReadonlySignal } from '@preact/signals';
import type { ChapterLog } from '../../../compact/chapters/chapter-log.ts';
import type { Experiment } from '../../../explain/chapters/definitions/definition.ts';
import type { ChapterRunner, WantRuns } from './background-runs.ts';
import type { ChapterCard } from './chapter-card.ts';
import type { PageModel } from './page-model.ts';
import type { ExperimentResult } from './page-state.ts';
import type { PicturedRun } from './pictured-run.ts';

type Setup = Pick<ExperimentResult, 'files' | 'typed'>;

/** @param own the card's run, whose files the experiment uses */
export function runExperiment(
  definition: Experiment,
  model: PageModel,
  card: ChapterCard,
  own: ReadonlySignal<PicturedRun>,
  want: WantRuns,
): ReadonlySignal<ExperimentResult | undefined> {
  const run = (
    { files, typed }: Setup,
    position: number,
    { runFresh }: ChapterRunner,
  ): Promise<ChapterLog | undefined> => runFresh(files, [...definition.listCommands(position), ...typed]);

  const controls = model.select(({ experiment }) => experiment);
  const setup = computed((): Setup | false => {
    const { files = card.bookFiles, isOld, isStarting } = own.value;
    // Code from a link doesn't run until the reader presses Run.
    if (card.cell.origin.value.waitsForRun) return { files: card.bookFiles, typed: [] };
    return !isOld && !isStarting && !card.isOpening.value && { files, typed: controls.value.typed };
  });
  // Fill the runner's cache with the other positions, so that dragging is instant, but not while the reader edits.
  want(
    'extra',
    () => model.section.value.kind === 'experiment' && setup.value,
    async (each, runner) => {
      for (let position = 0; position <= definition.max; position++) await run(each, position, runner);
    },
  );
  return want(
    'picture',
    () =>
      model.commandTarget.value === 'experiment' &&
      setup.value && { ...setup.value, position: controls.value.position },
    async ({ position, ...each }, runner) => ({ ...each, position, log: await run(each, position, runner) }),
  ).lastResult;
}
