/** Connects a workbench's card to its picture and its report. The page has one run, which is the card's. */
import { computed, effect } from '@preact/signals';
import type { VNode } from 'preact';
import { nameOf } from '../../../explain/questions/run.ts';
import { lessonKey, type Workbench, workbenchOf } from '../../../explain/workbenches.ts';
import type { Output } from '../../../runtime/protocol.ts';
import { useAnnouncement } from '../../base/dom/announce.ts';
import { whileReading } from '../../base/dom/first-interaction.ts';
import { useLasting } from '../../base/dom/use-lasting.ts';
import { CloseUpState } from '../../pictures/close-ups/close-up-state.ts';
import { repeatEarlyPresses } from '../../pictures/close-ups/early-presses.ts';
import { actionsOf } from '../../pictures/close-ups/live-close-up.tsx';
import { loadCloseUpOf } from '../../pictures/close-ups/load-close-up.ts';
import { createPlayback } from '../../pictures/close-ups/playback.ts';
import type { Scene } from '../../pictures/close-ups/scene.ts';
import { takeOver } from '../../pictures/close-ups/take-over.ts';
import { Calls } from '../../widgets/cell/calls.tsx';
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
import { Findings } from './findings.tsx';
import { withOwnFigure } from './own-figure.ts';
import { offerPastedCluster } from './pasted-cluster.ts';
import { problemsOf } from './problems.tsx';
import { offerProfiles } from './profiles.ts';
import { Report } from './report.tsx';
import { connectSampleWebhook } from './sample-webhook.ts';
import { showSide } from './sides.ts';
import { startWith } from './starters.tsx';
import { settledTrouble } from './trouble.ts';
import { busyDayIn } from './words.ts';

/** A large cluster's days take so long that the headline follows them. */
const SLOW_DAYS_MS = 2_000;

const findingText = (): string =>
  Array.from(document.querySelectorAll('.finding :is(h2, .harm)'), (each) => each.textContent).join(' ');

export async function connectResults(element: CellElement): Promise<void> {
  const { cell } = element;
  const { store, source } = cell;
  const workbench = workbenchOf(source.key) as Workbench;
  const built: { scene: Scene; outputs: Output[]; advice?: string } = JSON.parse(
    element.dataset['built'] ?? '',
  );
  const closeUp = await loadCloseUpOf(source.key);
  if (!closeUp) return;
  // Only the lesson has a control for the favorite node.
  cell.extensions.add({ controls: new CardControls(closeUp.settings, ['favorite']) });
  const warm = whileReading().then(() => warmProgram(cell));
  void whileReading().then(() => store.runtimes.warmParts(lessonKey(workbench)));
  const state = new CloseUpState(closeUp, built.scene, store, programOf(cell, warm));
  const playback = createPlayback(closeUp, state.scene);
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
  // After an error, the card's result may leave out what was printed before it.
  const outputs = computed(() => {
    const [result, run] = [cell.runs.result.value, store.latest.peek()];
    return (run && run.id === result?.run ? run : (result ?? built)).outputs;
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

  const reference = document.querySelector<HTMLAnchorElement>('.input-words a')?.href ?? '';
  /** The run of the card's current text, once it has ended. */
  const finalRun = computed(() =>
    !cell.runs.running.value &&
    cell.runs.result.value?.code === cell.text.value &&
    store.latest.value?.status !== 'stopped'
      ? cell.runs.result.value.run
      : undefined,
  );
  let told = built.scene;
  /** What the headline and Result are about: the last whole run, unless the next one is slow. */
  function useToldScene(): { scene: Scene; isPartial: boolean; isOld: boolean } {
    const [scene, isFillingIn] = [playback.scene.value, state.isFillingIn.value];
    const isPartial = useLasting(isFillingIn, SLOW_DAYS_MS);
    if (!isFillingIn || isPartial) told = scene;
    const isWaiting = useLasting(state.isPending.value) && !isPartial;
    return { scene: told, isPartial, isOld: isWaiting || (isSetAside.value && !trouble.value) };
  }
  function LiveFindings(): VNode {
    const [scene, isFillingIn] = [playback.scene.value, state.isFillingIn.value];
    const { scene: toldScene, isOld } = useToldScene();
    useAnnouncement(finalRun.value !== undefined && !isOld && findingText, finalRun.value);
    return (
      <Findings
        workbench={workbench}
        reference={reference}
        closeUp={state.closeUp}
        scene={scene}
        clock={clock}
        original={source.original}
        program={state.program.value}
        label={state.label.value}
        told={toldScene}
        isOld={isOld}
        waitsForRun={waitsForRun(cell)}
        trouble={trouble.value}
        isPending={state.isPending.value}
        stop={isFillingIn ? () => state.stop() : undefined}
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
        onEdit={(file) => edit(undefined, 1, file)}
      />
    );
  }
  function LiveReport(): VNode {
    const { scene, isPartial, isOld } = useToldScene();
    let noResult: string | undefined;
    if (waitsForRun(cell)) noResult = 'None until you press Run.';
    else if (isPartial) noResult = 'Still running. The headline is about the days so far.';
    else if (isSetAside.value) noResult = 'None. The picture shows the last run that worked.';
    return (
      <Report
        scene={scene}
        outputs={outputs.value}
        problems={problemsOf(cell, trouble.value !== undefined, edit)}
        calls={cell.playback.calls.value.length > 0 && !busyDayIn(scene).table && <Calls cell={cell} />}
        advice={cell.runs.result.value ? undefined : built.advice}
        noResult={noResult}
        isOld={isOld && !noResult}
        onAddFigure={canAddFigure.value ? () => void addFigure() : undefined}
      />
    );
  }

  // A table has no clock, and the first picture is the build's result.
  clock.seek(clock.end.peek());
  playback.scene.subscribe((scene) => busyDayIn(scene).table && clock.seek(clock.end.peek()));
  cell.playback.callsOf.value ||= source.original;
  effect(() => {
    const { calls = [], subject } = state.scene.value;
    // The scene knows which of the 30 days is in view.
    if (!isSetAside.value && !state.isFillingIn.value && cell.playback.calls.value !== calls)
      cell.playback.calls.value = calls;
    cell.playback.drawnPod.value = subject && nameOf(subject);
  });
  const picture = document.getElementById('picture') as HTMLElement;
  takeOver(<LiveFindings />, picture);
  takeOver(<LiveReport />, element.querySelector('.report') as HTMLElement);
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
