/**
 * The state of a close-up for one program, derived from the page's store. The picture, its controls and its
 * label all come from the same run, so they can't disagree. The exception is a pending run: the controls
 * already show its values, and the picture is marked as pending.
 */

import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import { hasErrors } from '../../../explain/questions/half-typed.ts';
import { ofKind, type Run } from '../../../explain/questions/run.ts';
import { tickedRulesOf } from '../../../explain/step-rules.ts';
import { BOOK_RUN_TIMEOUT_MS } from '../../../runtime/protocol.ts';
import { throwIfNotRun } from '../../state/run/outcome.ts';
import type { PageStore } from '../../state/run/page-store.ts';
import { firstError, longerMsOf, type PageRun } from '../../state/run/run.ts';
import type { RunSlot } from '../../state/run/run-service.ts';
import type { RevisionReason } from '../../state/saved-work/revision.ts';
import type { CloseUp } from './close-up.ts';
import { buildScene, meetsGoal, type Scene, stopsOf, withSubjects } from './scene.ts';
import { hasEditedCode, type Settings, withSettings } from './settings.ts';

/** The picture's program, which the controls change. */
export interface StepProgram {
  /** Identifies this program's runs in the store. Defaults to the close-up's `program`. */
  readonly key?: string;
  /** The program's text before any edits. */
  readonly original: string;
  /** While this is false, the picture leaves out what the reader's commands did. */
  readonly showsCommands?: ReadonlySignal<boolean>;
  /**
   * Untrusted text, such as from a shared link, that must wait until the reader presses Run. The controls
   * edit it, but don't run it.
   */
  readonly waitingText?: ReadonlySignal<string | undefined>;
  /** Whether a run is under way, which may still be loading its code, and so not be in the store yet. */
  readonly isRunning?: ReadonlySignal<boolean>;
  /** The code of the card's last run, if it failed. It stays set while the page runs other programs. */
  readonly failedText?: ReadonlySignal<string | undefined>;
  /**
   * Applies an edit to the program's text.
   * @param shown the text that the controls showed before this change
   */
  change(change: (text: string) => string, reason: RevisionReason, shown: string): Promise<void>;
  /** Runs the program, and puts the run in the page's store. A card returns nothing, because it has its own tries. */
  run(timeoutMs?: number): Promise<PageRun | undefined>;
}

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
  readonly #store: PageStore;
  readonly #program: StepProgram;
  readonly #slot: RunSlot<void>;
  /** How many of the controls' changes haven't run to their end yet. */
  readonly #openChanges = signal(0);
  /** The program's text with the controls' latest changes, which may not have run yet. */
  readonly #requestedText = signal('');
  readonly #picked = signal<string | undefined>(undefined);
  /** The subject and view that the reader has picked, which the run may not have. */
  readonly picked: ReadonlySignal<string | undefined> = this.#picked;
  /** The program's last run that the picture can draw. */
  readonly #run = signal<PageRun | undefined>(undefined);
  /** The program's last run that ended without an error. */
  #lastGoodRun: PageRun | undefined;
  /**
   * The program's last complete run. A terminal command that changes the cluster at an earlier moment
   * replaces the rest of a run, so such runs don't count.
   */
  #lastWholeRun: PageRun | undefined;
  /**
   * The ID of a failed run that's still in the store, but that the picture has replaced with `#lastGoodRun`.
   */
  #discardedRunId: number | undefined;

  constructor(closeUp: CloseUp, bookScene: Scene, store: PageStore, program: StepProgram) {
    this.closeUp = closeUp;
    this.original = program.original;
    this.bookScene = bookScene;
    this.#store = store;
    this.#program = program;
    this.#slot = store.createSlot();
    store.run.subscribe((run) => batch(() => run && this.#handleRun(run)));
    store.latest.subscribe(
      (latest) => this.#isUndrawable(latest, this.#run.peek()) && this.#discardFailedRun(),
    );
  }

  #isRunOfProgram({ cell }: Partial<PageRun> = {}): boolean {
    return cell?.key === (this.#program.key ?? this.closeUp.program);
  }

  #handleRun(run: PageRun): void {
    if (!this.#isRunOfProgram(run) || run.id === this.#discardedRunId) return;
    if (run.id === this.#lastGoodRun?.id || (run.status !== 'pending' && !hasErrors(run)))
      this.#lastGoodRun = run;
    if (run.stretches.length === 0) this.#lastWholeRun = run;
    this.#run.value = run;
    if (run.status === 'pending' && this.#slot.hasNext) queueMicrotask(() => this.stop());
  }

  /** Whether the program's latest run has ended, and can't be drawn. */
  #isUndrawable(latest: PageRun | undefined, drawn: PageRun | undefined): boolean {
    return (
      latest?.id !== drawn?.id && this.#isRunOfProgram(latest) && /done|failed/.test(latest?.status ?? '')
    );
  }

  /** Falls back to the last good run, so that a failed run isn't drawn next to a newer run's error. */
  #discardFailedRun(): void {
    const run = this.#run.peek();
    if (run === this.#lastGoodRun) return;
    this.#discardedRunId = run?.id;
    this.#run.value = this.#lastGoodRun;
  }

  readonly #baselineRun = computed(() =>
    this.#store.side.value === 'without' && this.#store.run.value === this.#run.value
      ? this.#store.without.value
      : undefined,
  );

  /** Whether the reader has switched from their edited run to the original. */
  readonly showsOriginal: ReadonlySignal<boolean> = computed(() => this.#baselineRun.value !== undefined);

  /**
   * A key that decides when the scene is rebuilt. It changes with each run and command. Passing time only
   * changes it after a command has modified the cluster.
   */
  readonly #version = computed(() => {
    const run = this.#run.value;
    const commands = run?.typed.filter(({ kind }) => kind !== 'sleep').length;
    return run && `${run.id} ${run.programEvents} ${commands} ${hasChangedCluster(run) && run.events.length}`;
  });

  readonly #drawn = computed((): Drawn => {
    const [baselineRun, picked] = [this.#baselineRun.value, this.#picked.value];
    const run = this.#version.value === undefined ? undefined : this.#run.peek();
    if (baselineRun) return { scene: this.#buildScene(baselineRun, picked) };
    if (!run) return { scene: this.bookScene };
    const scene = this.#buildSceneWithoutCommands(run, picked);
    if (run.typed.length + run.stretches.length === 0 || this.#program.showsCommands?.value === false)
      return { scene };
    // A command that only reads leaves the picture alone, but the reader can pick it as the subject.
    const after = this.#buildScene(run, picked);
    const isWanted =
      hasChangedCluster(run) ||
      (picked !== undefined && after.subject === picked && scene.subject !== picked);
    const differs = after.facts !== undefined && JSON.stringify(after.facts) !== JSON.stringify(scene.facts);
    if (isWanted && differs) return { scene: after, hasCommands: true };
    return { scene: withSubjects(scene, after.subjects) };
  });

  readonly scene: ReadonlySignal<Scene> = computed(() => this.#drawn.value.scene);

  /** Whether a new run is in progress, so that the picture may not match the controls yet. */
  readonly isPending: ReadonlySignal<boolean> = computed(
    () =>
      this.#openChanges.value > 0 ||
      (!this.#run.value && this.#program.isRunning?.value === true) ||
      (this.#store.isPending.value && this.#isRunOfProgram(this.#store.latest.value)),
  );

  /** Whether the picture shows partial results of the pending run, such as the first of 30 busy days. */
  readonly isFillingIn: ReadonlySignal<boolean> = computed(() => this.#run.value?.status === 'pending');

  /** Whether the picture shows a run from this browser, as opposed to the prebuilt scene. */
  readonly hasRun: ReadonlySignal<boolean> = computed(() => this.#run.value !== undefined);

  /** The text of the run that the picture shows, or is about to show. */
  readonly program: ReadonlySignal<string> = computed(() => {
    if (this.#openChanges.value > 0) return this.#requestedText.value;
    return this.#baselineRun.value ? this.original : (this.#run.value?.cell?.code ?? this.original);
  });

  /** The text whose settings the controls show. Unlike `program`, it may be untrusted and not yet run. */
  readonly controlsText: ReadonlySignal<string> = computed(
    () => this.#program.waitingText?.value ?? this.program.value,
  );

  readonly label: ReadonlySignal<RunLabel | undefined> = computed(() => {
    const [run, latest] = [this.#run.value, this.#store.latest.value];
    const { hasCommands: isElsewhere = false } = this.#drawn.value;
    const isUndrawable = this.#isUndrawable(latest, run);
    const error = firstError(latest);
    if (this.#isRunOfProgram(latest) && error?.failure)
      return {
        text: error.message,
        isElsewhere,
        action: { label: 'Try again', press: () => void this.run() },
      };
    const lastRun = run ? 'the last run that worked' : 'the book’s run';
    const ms = this.#isRunOfProgram(latest) && longerMsOf(latest);
    if (ms) {
      const text = `Your program took too long. This is ${isUndrawable ? lastRun : 'how far it got'}.`;
      const action = { label: `Give it ${ms / 1000} s`, press: () => void this.#program.run(ms) };
      return { text, isElsewhere, action };
    }
    const failedText = isElsewhere || this.isPending.value ? undefined : this.#program.failedText?.value;
    if (isUndrawable || (failedText !== undefined && failedText !== (run?.cell?.code ?? this.original)))
      return { text: `Your program has an error. This is ${lastRun}.`, isElsewhere };
    if (this.#baselineRun.value) return { text: 'Showing the run without your change.', isElsewhere };
    const action = { label: 'Run again', press: () => void this.run() };
    return isElsewhere
      ? { text: 'Showing the cluster after your commands.', isElsewhere, action }
      : undefined;
  });

  /**
   * The text of the displayed program, for checking goals. Undefined if it hasn't run, has failed or is
   * pending, or if the picture has terminal commands, another step's rule or another Pod.
   */
  readonly judgedText: ReadonlySignal<string | undefined> = computed(() => {
    const [run, latest] = [this.#run.value, this.#store.latest.value];
    const hasWorked = (each?: PageRun): boolean => each?.status === 'done' && !firstError(each);
    if (!hasWorked(run) || (this.#isRunOfProgram(latest) && !hasWorked(latest))) return undefined;
    if (this.scene.value.isAside) return undefined;
    if (tickedRulesOf(this.closeUp.program, this.program.value).length > 0) return undefined;
    return this.isPending.value || this.label.value?.isElsewhere ? undefined : this.program.value;
  });

  readonly metGoals: ReadonlySignal<readonly boolean[]> = computed(() =>
    this.closeUp.goals.map(
      (goal) => this.judgedText.value !== undefined && meetsGoal(goal, this.scene.value),
    ),
  );

  #buildSceneWithoutCommands(run: PageRun, picked: string | undefined): Scene {
    // A lesson's text describes the whole run, even if a command has replaced the run's end.
    const isForLesson = this.#program.showsCommands !== undefined;
    if (isForLesson && picked === undefined && run.cell?.code === this.original) return this.bookScene;
    const whole = (isForLesson && this.#lastWholeRun) || run;
    const { events, programEvents } = whole;
    return this.#buildScene(
      events.length > programEvents ? { ...whole, events: events.slice(0, programEvents) } : whole,
      picked,
    );
  }

  #buildScene(run: Run, picked: string | undefined): Scene {
    const code = (!this.#baselineRun.peek() && this.#run.peek()?.cell?.code) || this.original;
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
    return this.#change((text) => withSettings(text, settings, this.closeUp.settings), 'typed');
  }

  reset(): Promise<void> {
    this.#picked.value = undefined;
    return this.#change(() => this.original, 'reset');
  }

  /** Runs the step's program as it is. */
  run(): Promise<void> {
    if (this.#drawn.peek().hasCommands) this.#picked.value = undefined;
    return this.#change((text) => text, 'typed');
  }

  /** Stops a run that's still streaming results, which can take seconds. The partial picture stays. */
  stop(): void {
    if (this.#store.run.peek()?.status === 'pending') this.#store.stop();
  }

  pick(subject: string): void {
    this.#picked.value = subject;
    // The prebuilt scene only has one subject, so showing another needs a run.
    if (!this.#run.peek()) void this.run();
  }

  async #change(change: (text: string) => string, reason: RevisionReason): Promise<void> {
    const waiting = this.#program.waitingText?.peek();
    if (waiting !== undefined) {
      await this.#program.change(change, reason, waiting);
      // Check again, because the change may have restored a trusted text, such as the book's.
      if (this.#program.waitingText?.peek() !== undefined) return;
    }
    const shown = this.program.peek();
    batch(() => {
      this.#requestedText.value = change(shown);
      this.#openChanges.value++;
    });
    try {
      await this.#program.change(change, reason, shown);
      this.stop();
      // Let the run before it end, so that a dragged slider skips values, but keeps the warmed-up worker.
      await this.#slot.request({ graceMs: BOOK_RUN_TIMEOUT_MS, run: () => this.#runProgram() });
    } finally {
      this.#openChanges.value--;
    }
  }

  async #runProgram(): Promise<void> {
    const run = await this.#program.run();
    if (run) throwIfNotRun(run);
  }
}

/** Whether a command has sent a request that writes. */
function hasChangedCluster({ events, programEvents }: PageRun): boolean {
  return ofKind(events.slice(programEvents), 'request.sent').some(
    ({ actor, data }) => actor === 'kubectl' && data.method !== 'GET',
  );
}
