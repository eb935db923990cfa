/**
 * What a close-up shows for one program, derived from that program's state (program-state.ts). The picture, its
 * controls and its label all come from the same run, so they can't disagree. The exception is a pending run: the
 * controls already show its values, and the picture is marked as pending.
 */

import { computed, type ReadonlySignal, signal } from '@preact/signals';
import { hasErrors } from '../../../explain/questions/half-typed.ts';
import { ofKind, type Run } from '../../../explain/questions/run.ts';
import { tickedRulesOf } from '../../../explain/step-rules.ts';
import type { ProgramState } from '../../state/run/program-state.ts';
import { firstError, isCurrent, longerMsOf, type PageRun } from '../../state/run/run.ts';
import type { CloseUp } from './close-up.ts';
import type { PicturedProgram } from './program-runs.ts';
import { buildScene, type Scene, stopsOf, withSubjects } from './scene.ts';
import { hasEditedCode, type Settings, withSettings } from './settings.ts';

/** A status message about the displayed run, such as "Showing the run without your change." */
export interface RunLabel {
  readonly text: string;
  /** Whether the picture includes the effects of terminal commands. If so, the goal isn't checked. */
  readonly isElsewhere?: boolean;
  /** A button next to the message. */
  readonly action?: { readonly label: string; press(): void } | undefined;
}

interface Drawn {
  readonly scene: Scene;
  /** Whether the scene includes the effects of the reader's terminal commands. */
  readonly hasCommands?: boolean;
}

export class CloseUpState {
  readonly closeUp: CloseUp;
  readonly original: string;
  readonly bookScene: Scene;
  /** A copy's text before Reset, until the next change. */
  readonly dropped: PicturedProgram['dropped'];
  readonly #program: PicturedProgram;
  readonly #state: ProgramState;
  readonly #picked = signal<string | undefined>(undefined);
  readonly #showsCommands: ReadonlySignal<boolean> | undefined;

  /** @param showsCommands while this is false, the picture leaves out what the reader's commands did */
  constructor(
    closeUp: CloseUp,
    bookScene: Scene,
    program: PicturedProgram,
    showsCommands?: ReadonlySignal<boolean>,
  ) {
    this.closeUp = closeUp;
    this.original = program.state.source.original;
    this.bookScene = bookScene;
    this.dropped = program.dropped;
    this.#program = program;
    this.#state = program.state;
    this.#showsCommands = showsCommands;
  }

  /** The subject and view that the reader has picked, which the run may not have. */
  readonly picked: ReadonlySignal<string | undefined> = this.#picked;
  readonly #run = computed(() => this.#state.drawn.value);
  readonly #baselineRun = computed(() => {
    const { store } = this.#program;
    return store.side.value === 'without' && store.runOf(this.#state) ? store.without.value : undefined;
  });
  /** The files of the run that's drawn, unless the reader has switched to the original. */
  readonly drawnCode: ReadonlySignal<string> = computed(() => this.#run.value?.cell?.code ?? this.original);

  /** Whether the reader has switched from their edited run to the original. */
  readonly showsOriginal: ReadonlySignal<boolean> = computed(() => this.#baselineRun.value !== undefined);

  readonly #programVersion = computed(
    () => this.#run.value && `${this.#run.value.id} ${this.#run.value.programEvents}`,
  );

  /** The scene of the program's own run, without commands. It's built once, for the judge and the drawing. */
  readonly #ownScene = computed((): Scene => {
    const run = this.#programVersion.value && this.#run.peek();
    if (!run) return this.bookScene;
    // A lesson's text describes the whole run, even if a command has replaced the run's end.
    const isForLesson = this.#showsCommands !== undefined;
    if (isForLesson && this.picked.value === undefined && run.cell?.code === this.original)
      return this.bookScene;
    const whole = (isForLesson && this.#state.lastWhole?.peek()) || run;
    const { events, programEvents } = whole;
    const own = events.length > programEvents ? { ...whole, events: events.slice(0, programEvents) } : whole;
    return this.#buildScene(own, run.cell?.code);
  });

  /** Changes with each command. Passing time only changes it after a command has modified the cluster. */
  readonly #version = computed(() => {
    const run = this.#run.value;
    const commands = run?.typed.filter(({ kind }) => kind !== 'sleep').length;
    return run && `${run.id} ${commands} ${hasChangedCluster(run) && run.events.length}`;
  });

  readonly #drawn = computed((): Drawn => {
    const [baselineRun, picked] = [this.#baselineRun.value, this.picked.value];
    const run = this.#version.value === undefined ? undefined : this.#run.peek();
    if (baselineRun) return { scene: this.#buildScene(baselineRun) };
    const scene = this.#ownScene.value;
    if (!run || run.typed.length + run.stretches.length === 0 || this.#showsCommands?.value === false)
      return { scene };
    // A command that only reads leaves the picture alone, but the reader can pick it as the subject.
    const after = this.#buildScene(run, run.cell?.code);
    const isWanted =
      hasChangedCluster(run) ||
      (picked !== undefined && after.subject === picked && scene.subject !== picked);
    const differs = after.facts !== undefined && JSON.stringify(after.facts) !== JSON.stringify(scene.facts);
    if (isWanted && differs) return { scene: after, hasCommands: true };
    return { scene: withSubjects(scene, after.subjects) };
  });

  readonly scene: ReadonlySignal<Scene> = computed(() => this.#drawn.value.scene);

  /** Whether a new run is in progress, so that the picture may not match the controls yet. */
  readonly isPending: ReadonlySignal<boolean> = computed(() => {
    const { isRunning, attempt, source } = this.#state;
    return isRunning.value || (source.isBusy.value && !isCurrent(attempt.value?.cell, source.text.value));
  });

  /** Whether the picture is of other files than the program's, and no run is on its way. */
  readonly isOld: ReadonlySignal<boolean> = computed(
    () => !this.isPending.value && this.drawnCode.value !== this.#state.source.text.value,
  );

  /** Whether the picture shows partial results of the pending run, such as the first of 30 busy days. */
  readonly isFillingIn: ReadonlySignal<boolean> = computed(() => this.#run.value?.status === 'pending');

  /** Whether the picture shows a run from this browser, as opposed to the prebuilt scene. */
  readonly hasRun: ReadonlySignal<boolean> = computed(() => this.#run.value !== undefined);

  /** The text of the run that the picture shows, or is about to show. */
  readonly program: ReadonlySignal<string> = computed(() => {
    if (this.isPending.value && !this.#program.isTyped?.()) return this.#state.source.text.value;
    return this.#baselineRun.value ? this.original : this.drawnCode.value;
  });

  /** The text whose settings the controls show. Unlike `program`, it may be untrusted and not yet run. */
  readonly controlsText: ReadonlySignal<string> = computed(() =>
    this.#program.waitsForRun?.() ? this.#state.source.text.value : this.program.value,
  );

  readonly label: ReadonlySignal<RunLabel | undefined> = computed(() => {
    const attempt = this.#state.isRunning.value ? undefined : this.#state.attempt.value;
    const isUndrawable = this.#state.isUndrawable.value;
    const { hasCommands: isElsewhere = false } = this.#drawn.value;
    if (this.#baselineRun.value) return { text: 'Showing the run without your change.', isElsewhere };
    const error = firstError(attempt);
    if (error?.failure)
      return {
        text: error.message,
        isElsewhere,
        action: { label: 'Try again', press: () => void this.run() },
      };
    const lastRun = this.drawnCode.value === this.original ? 'the book’s run' : 'the last run that worked';
    const ms = longerMsOf(attempt);
    if (ms) {
      const text = `Your program took too long. This is ${isUndrawable ? lastRun : 'how far it got'}.`;
      const action = { label: `Give it ${ms / 1000} s`, press: () => void this.#program.run(ms) };
      return { text, isElsewhere, action };
    }
    if (
      attempt &&
      (isUndrawable || (!isElsewhere && hasErrors(attempt) && !isCurrent(attempt.cell, this.drawnCode.value)))
    )
      return { text: `Your program has an error. This is ${lastRun}.`, isElsewhere };
    const action = { label: 'Run again', press: () => void this.run() };
    return isElsewhere
      ? { text: 'Showing the cluster after your commands.', isElsewhere, action }
      : undefined;
  });

  /**
   * The scene that the goals are checked on, also while the picture shows the original. Undefined if the current
   * files haven't run without an error, or if the picture has terminal commands, another step's rule or another Pod.
   */
  readonly judgedScene: ReadonlySignal<Scene | undefined> = computed(() => {
    const run = this.#run.value;
    if (run?.status !== 'done' || firstError(run) || this.isOld.value || this.isPending.value)
      return undefined;
    if (this.label.value?.isElsewhere) return undefined;
    const isTicked = tickedRulesOf(this.closeUp.program, this.drawnCode.value).length > 0;
    return isTicked || this.#ownScene.value.isAside ? undefined : this.#ownScene.value;
  });

  #buildScene(run: Run, code = this.original): Scene {
    const picked = this.picked.value;
    const isEdited = hasEditedCode(code, this.original, this.closeUp.settings);
    try {
      const scene = buildScene(this.closeUp, run, picked, undefined, isEdited);
      stopsOf(this.closeUp, scene);
      return scene;
    } catch (error) {
      // A reader's program can put anything into its trace, so reading its facts or their stops may fail.
      console.warn(error);
      return { subjects: [], subject: '' };
    }
  }

  set(settings: Settings): Promise<void> {
    return this.#program.edit((text) => withSettings(text, settings, this.closeUp.settings));
  }

  reset(): Promise<void> {
    this.#picked.value = undefined;
    return this.#program.edit(() => this.original, true);
  }

  /** Runs the step's program as it is. */
  run(): Promise<void> {
    if (this.#drawn.peek().hasCommands) this.#picked.value = undefined;
    return this.#program.run();
  }

  stop(): void {
    this.#program.store.stopFillingIn();
  }

  pick(picked: string): void {
    this.#picked.value = picked;
    // The prebuilt scene only has one subject, so showing another needs a run.
    if (!this.#run.peek()) void this.run();
  }
}

/** Whether a command has sent a request that writes. */
function hasChangedCluster({ events, programEvents }: PageRun): boolean {
  return ofKind(events.slice(programEvents), 'request.sent').some(
    ({ actor, data }) => actor === 'kubectl' && data.method !== 'GET',
  );
}
