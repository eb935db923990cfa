/** Connects a workbench's card to its picture and its report. The page has one run, which is the card's. */
import { computed, effect } from '@preact/signals';
import type { VNode } from 'preact';
import { nameOf } from '../../../explain/questions/run.ts';
import { lessonKey, type Workbench, workbenchOf } from '../../../explain/workbenches.ts';
import type { Output } from '../../../runtime/protocol.ts';
import { useAnnouncement } from '../../base/dom/announce.ts';
import { whileReading } from '../../base/dom/first-interaction.ts';
import { CloseUpState } from '../../pictures/close-ups/close-up-state.ts';
import { repeatEarlyPresses } from '../../pictures/close-ups/early-presses.ts';
import { actionsOf } from '../../pictures/close-ups/live-close-up.tsx';
import { loadCloseUpOf } from '../../pictures/close-ups/load-close-up.ts';
import { createPlayback } from '../../pictures/close-ups/playback.ts';
import type { Scene } from '../../pictures/close-ups/scene.ts';
import { StartupsContext } from '../../pictures/close-ups/steps/admission/startups.ts';
import { takeOver } from '../../pictures/close-ups/take-over.ts';
import { firstError } from '../../state/run/run.ts';
import { CardControls } from '../../widgets/cell/card-controls.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import type { CellElement } from '../../widgets/cell/cell-element.tsx';
import { classTask } from '../../widgets/class/class-task.ts';
import { bookRequest } from '../../widgets/close-up/book-request.ts';
import { offerNewerProgram } from '../../widgets/close-up/offer-newer-program.ts';
import { programOf } from '../../widgets/close-up/programs.ts';
import { saveGoals } from '../../widgets/close-up/save-goals.ts';
import { offerToListFunctions } from '../../widgets/close-up/unlisted-functions.ts';
import { warmProgram } from '../../widgets/close-up/warm-program.ts';
import { withReport } from './days/with-report.ts';
import { Findings } from './findings.tsx';
import { goodScene } from './good-scene.ts';
import { hookFailureIn } from './hook-failure.ts';
import { withOwnFigure } from './own-figure.ts';
import { offerPastedCluster } from './pasted-cluster.ts';
import { keepCursorInView, problemsOf } from './problems.tsx';
import { offerProfiles } from './profiles.ts';
import { connectSampleWebhook } from './sample-webhook.ts';
import { showSide } from './sides.ts';
import { startWith } from './starters.tsx';
import { checkStartups } from './startup-check.ts';
import { checkInSandbox } from './startup-sandbox.ts';
import { settledTrouble } from './trouble.ts';
import { busyDayIn } from './words.ts';

const findingText = (): string =>
  Array.from(document.querySelectorAll('.finding :is(h2, p:has(.harm))'), (each) => each.textContent).join(
    ' ',
  );

export async function connectResults(element: CellElement): Promise<void> {
  const { cell } = element;
  const { store, source } = cell;
  const workbench = workbenchOf(source.key) as Workbench;
  const built: { scene: Scene; outputs: Output[] } = JSON.parse(element.dataset['built'] ?? '');
  const closeUp = await loadCloseUpOf(source.key);
  if (!closeUp) return;
  // Only the lesson has a control for the favorite node.
  cell.extensions.add({ controls: new CardControls(closeUp.settings, ['favorite']) });
  const warm = whileReading().then(() => warmProgram(cell));
  void whileReading().then(() => store.runtimes.warmParts(lessonKey(workbench)));
  const state = new CloseUpState(withReport(closeUp), built.scene, store, programOf(cell, warm));
  const playback = createPlayback(
    closeUp,
    goodScene(state, () => firstError(store.run.value) !== undefined),
  );
  const { clock } = playback;
  const actions = actionsOf(
    { state: computed(() => state), set: (settings) => state.set(settings) },
    playback,
  );
  const reached = saveGoals(workbench.step, state, cell.origin);
  const isSetAside = computed(() => {
    const run = cell.runs.result.value?.run;
    return run !== undefined && run > (store.run.value?.id ?? 0);
  });
  const trouble = settledTrouble(cell.text, cell.runs.result, isSetAside);
  const edit = (line?: number, column?: number, file = source.key): void => {
    showSide('code');
    void cell.editors.open(line, column, file);
  };

  const canAddFigure = computed(() => withOwnFigure(cell.runs.result.value?.code ?? '') !== undefined);
  const addFigure = async (): Promise<void> => {
    const added = withOwnFigure(cell.text.peek());
    if (!added) return;
    await cell.write(added.text, 'solution');
    edit(added.line, 5, added.file);
  };

  /** The run of the card's current text, once it has ended. */
  const finalRun = computed(() =>
    !cell.runs.running.value &&
    cell.runs.result.value?.code === cell.text.value &&
    store.latest.value?.status !== 'stopped'
      ? cell.runs.result.value.run
      : undefined,
  );
  /** The last run that ended, if it failed and so isn't drawn. */
  const failed = computed(() =>
    state.isFillingIn.value || state.scene.value === playback.scene.value ? undefined : state.scene.value,
  );
  const failureOfRun = computed((): { headline: string; clues?: string } | undefined => {
    const { day, report } = failed.value && !isSetAside.value ? busyDayIn(failed.value) : {};
    // A plugin can also fail by returning an error's Status, which the card doesn't list.
    const isListed = firstError(store.run.value) !== undefined;
    if (trouble.value && workbench.kind !== 'scheduling')
      return hookFailureIn(store.latest.peek()) ?? trouble.value;
    if (!report || (isListed && !trouble.value)) return trouble.value;
    return {
      headline: report.headline,
      clues: [...(isListed ? [] : [day?.error]), ...report.caveats].join(' '),
    };
  });
  // The words stay until the next run has something to draw.
  let lastFailure = failureOfRun.peek();
  const failure = computed(() => {
    if (!state.isFillingIn.value) lastFailure = failureOfRun.value;
    else if (busyDayIn(playback.scene.value).day?.repeats === undefined) lastFailure = undefined;
    return lastFailure;
  });
  const startups = checkStartups(
    computed(() => busyDayIn(playback.scene.value).table),
    computed(() => !state.isPending.value && state.program.value === cell.text.value),
    checkInSandbox(store.runtimes.load),
  );
  function LiveFindings(): VNode {
    const isOld = isSetAside.value || failed.value !== undefined;
    const isSettled = finalRun.value !== undefined && (!isOld || failure.value !== undefined);
    useAnnouncement(isSettled && findingText, finalRun.value);
    return (
      <StartupsContext.Provider value={startups.value}>
        <Findings
          workbench={workbench}
          closeUp={state.closeUp}
          scene={playback.scene.value}
          clock={clock}
          original={source.original}
          program={state.program.value}
          controlled={state.controlled.value}
          label={state.label.value}
          isOld={isOld}
          isFrozen={failed.value !== undefined}
          waitsForRun={waitsForRun(cell)}
          trouble={failure.value}
          isPending={state.isPending.value}
          stop={state.isFillingIn.value ? () => state.stop() : undefined}
          isJudged={state.judgedText.value !== undefined}
          reachedGoals={reached.value}
          task={classTask.value}
          actions={actions}
          starters={source.starters}
          onStart={(starter) => {
            // The button goes away.
            picture.focus({ preventScroll: true });
            void startWith(cell, starter);
          }}
          onAddFigure={canAddFigure.value ? () => void addFigure() : undefined}
          onEdit={(file) => edit(undefined, 1, file)}
        />
      </StartupsContext.Provider>
    );
  }
  const LiveReport = (): VNode | undefined =>
    problemsOf(cell, failure.value !== undefined, edit, failure.value?.clues);

  // A table has no clock, and the first picture is the build's result.
  clock.seek(clock.end.peek());
  playback.scene.subscribe(
    (scene) => (busyDayIn(scene).table || state.isFillingIn.peek()) && clock.seek(clock.end.peek()),
  );
  // After an error, the card's result leaves out what was printed later.
  const outputs = computed(() => {
    const result = cell.runs.result.value;
    const run = store.latest.peek();
    return (run && run.id === result?.run ? run : (result ?? built)).outputs;
  });
  cell.extensions.add({ outputs });
  effect(() => {
    if (state.isFillingIn.value) return;
    const scene = state.scene.value;
    cell.playback.showDrawn(scene.subject && nameOf(scene.subject), busyDayIn(scene).day?.number);
  });
  const picture = document.getElementById('picture') as HTMLElement;
  takeOver(<LiveFindings />, picture);
  const report = element.querySelector('.report') as HTMLElement;
  takeOver(<LiveReport />, report);
  keepCursorInView(cell, report);
  effect(() => void (picture.ariaBusy = state.isPending.value ? 'true' : null));
  picture.dataset['ready'] = '';

  const canRun = (): boolean => !waitsForRun(cell) && cell.origin.peek().kind !== 'submission';
  store.startWith({ firstRun: () => bookRequest(source, canRun() ? cell.text.peek() : source.original) });
  offerNewerProgram(cell);
  offerToListFunctions(cell);
  offerProfiles(cell);
  connectSampleWebhook(cell, closeUp.settings);
  offerPastedCluster(cell).catch(console.warn);
  repeatEarlyPresses(clock);
  void warm.then(() => store.runtimes.warmParser()).catch(console.warn);
  await cell.keep();
  if (cell.text.peek() !== source.original && canRun() && !store.latest.peek())
    await (store.hasLeftCluster ? store.open() : cell.run({ trigger: 'typing' }));
}

/** Code from a link, and code whose run couldn't start, don't run by themselves. */
function waitsForRun(cell: Cell): boolean {
  const { text, runs, origin, source } = cell;
  const hasRun = text.value === (runs.result.value?.code ?? source.original);
  return origin.value.waitsForRun ? text.value !== source.original : !hasRun && cell.runs.didNotStart.value;
}
