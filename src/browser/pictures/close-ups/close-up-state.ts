/**
 * What a close-up shows of one program, derived from the page's store. The picture, its controls and its label all come
 * from the same run, so they can't disagree. The controls only get ahead while a run is pending, and the picture then
 * says so.
 */

import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import { hasErrors } from '../../../explain/questions/half-typed.ts';
import { ofKind, type Run } from '../../../explain/questions/run.ts';
import type { PageStore } from '../../state/run/page-store.ts';
import { firstError, longerMsOf, type PageRun } from '../../state/run/run.ts';
import type { Reason } from '../../state/saved-work/revision.ts';
import type { CloseUp } from './close-up.ts';
import { OneAtATime } from './one-at-a-time.ts';
import { meetsGoal, type Scene, sceneOf, stopsOf } from './scene.ts';
import { hasEditedCode, type Settings, withSettings } from './settings.ts';

/** The picture's program, which the controls change. */
export interface StepProgram {
  /** Marks its runs in the store. By default, it's the close-up's `program`. */
  readonly key?: string;
  /** As the book has it. */
  readonly original: string;
  /** While this is false, the picture leaves out what the reader's commands did. */
  readonly showsCommands?: ReadonlySignal<boolean>;
  /** Someone else's text, while it waits for Run. The controls edit it, but don't run it. */
  readonly waitingText?: ReadonlySignal<string | undefined>;
  /** @param shown the text that the controls showed before this change */
  change(change: (text: string) => string, reason: Reason, shown: string): Promise<void>;
  /** Runs it through the store. */
  run(timeoutMs?: number): Promise<unknown>;
}

/** A sentence about the run on the screen. */
export interface Label {
  readonly words: string;
  /** The picture shows more than the program's run, so the goal isn't judged. */
  readonly isElsewhere?: boolean;
  /** A button next to the words. */
  readonly action?: { readonly label: string; press(): void } | undefined;
}

interface Drawn {
  readonly scene: Scene;
  /** The scene includes what the reader's commands did. */
  readonly hasCommands?: boolean;
}

export class CloseUpState {
  readonly closeUp: CloseUp;
  readonly original: string;
  readonly bookScene: Scene;
  readonly #store: PageStore;
  readonly #program: StepProgram;
  readonly #runs = new OneAtATime(async () => void (await this.#program.run()));
  /** The text that the controls have asked for. */
  readonly #wanted = signal('');
  readonly #picked = signal<string | undefined>(undefined);
  /** The program's last run that the picture can draw. */
  readonly #run = signal<PageRun | undefined>(undefined);
  /** The program's last run that ended without an error. */
  #worked: PageRun | undefined;
  /** The ID of a failed run that the store still has, but that the picture has left for `#worked`. */
  #left: number | undefined;

  constructor(closeUp: CloseUp, bookScene: Scene, store: PageStore, program: StepProgram) {
    this.closeUp = closeUp;
    this.original = program.original;
    this.bookScene = bookScene;
    this.#store = store;
    this.#program = program;
    store.run.subscribe((run) => batch(() => run && this.#take(run)));
    store.latest.subscribe((latest) => this.#isSetAside(latest, this.#run.peek()) && this.#leaveFailedRun());
  }

  #isOwn({ cell }: Partial<PageRun> = {}): boolean {
    return cell?.key === (this.#program.key ?? this.closeUp.program);
  }

  #take(run: PageRun): void {
    if (!this.#isOwn(run) || run.id === this.#left) return;
    if (run.id === this.#worked?.id || (run.status !== 'pending' && !hasErrors(run))) this.#worked = run;
    this.#run.value = run;
    if (run.status === 'pending' && this.#runs.hasNext) queueMicrotask(() => this.stop());
  }

  /** Whether the program's latest run has ended, and can't be drawn. */
  #isSetAside(latest: PageRun | undefined, drawn: PageRun | undefined): boolean {
    return latest?.id !== drawn?.id && this.#isOwn(latest) && /done|failed/.test(latest?.status ?? '');
  }

  /** A failed run is only drawn next to its own error. */
  #leaveFailedRun(): void {
    const run = this.#run.peek();
    if (run === this.#worked) return;
    this.#left = run?.id;
    this.#run.value = this.#worked;
  }

  readonly #without = computed(() =>
    this.#store.side.value === 'without' && this.#store.run.value === this.#run.value
      ? this.#store.without.value
      : undefined,
  );

  /** Changes with the run, and with each command, but not while only time passes in a cluster that nobody changed. */
  readonly #version = computed(() => {
    const run = this.#run.value;
    const commands = run?.typed.filter(({ kind }) => kind !== 'sleep').length;
    return run && `${run.id} ${run.programEvents} ${commands} ${hasChangedCluster(run) && run.events.length}`;
  });

  readonly #drawn = computed((): Drawn => {
    const [without, picked] = [this.#without.value, this.#picked.value];
    const run = this.#version.value === undefined ? undefined : this.#run.peek();
    if (without) return { scene: this.#sceneOf(without, picked) };
    if (!run) return { scene: this.bookScene };
    const events =
      run.events.length > run.programEvents ? run.events.slice(0, run.programEvents) : run.events;
    const scene = this.#sceneOf({ ...run, events }, picked);
    if (run.typed.length + run.stretches.length === 0 || this.#program.showsCommands?.value === false)
      return { scene };
    // A command that only reads leaves the picture alone, but the reader can pick it as the subject.
    const after = this.#sceneOf(run, picked);
    const isWanted =
      hasChangedCluster(run) ||
      (picked !== undefined && after.subject === picked && scene.subject !== picked);
    const differs = after.facts !== undefined && JSON.stringify(after.facts) !== JSON.stringify(scene.facts);
    if (isWanted && differs) return { scene: after, hasCommands: true };
    return { scene: { ...scene, subjects: [...new Set([...scene.subjects, ...after.subjects])] } };
  });

  readonly scene: ReadonlySignal<Scene> = computed(() => this.#drawn.value.scene);

  /** The picture is about to change, so it mustn't be read as the answer to the controls. */
  readonly isPending: ReadonlySignal<boolean> = computed(
    () => this.#runs.isBusy.value || (this.#store.isPending.value && this.#isOwn(this.#store.latest.value)),
  );

  /** The picture already shows the pending run, such as the first of its 30 days. */
  readonly isFillingIn: ReadonlySignal<boolean> = computed(() => this.#run.value?.status === 'pending');

  /** False while the scene is the one from the build. */
  readonly hasRun: ReadonlySignal<boolean> = computed(() => this.#run.value !== undefined);

  /** The text of the run that the picture shows, or is about to show. */
  readonly program: ReadonlySignal<string> = computed(() => {
    if (this.#runs.isBusy.value) return this.#wanted.value;
    return this.#without.value ? this.original : (this.#run.value?.cell?.code ?? this.original);
  });

  /** The text whose settings the controls show. Unlike `program`, it may be a text that mustn't run yet. */
  readonly controlled: ReadonlySignal<string> = computed(
    () => this.#program.waitingText?.value ?? this.program.value,
  );

  readonly label: ReadonlySignal<Label | undefined> = computed(() => {
    const [run, latest] = [this.#run.value, this.#store.latest.value];
    const { hasCommands: isElsewhere = false } = this.#drawn.value;
    const isSetAside = this.#isSetAside(latest, run);
    const error = firstError(latest);
    if (this.#isOwn(latest) && error?.failure) return { words: error.message, isElsewhere };
    const ms = this.#isOwn(latest) && longerMsOf(latest);
    if (ms) {
      const words = `Your program took too long. This is ${isSetAside ? 'the last run that finished' : 'how far it got'}.`;
      const action = { label: `Give it ${ms / 1000} s`, press: () => void this.#program.run(ms) };
      return { words, isElsewhere, action };
    }
    if (isSetAside)
      return { words: 'Your program has an error. This is the last run that worked.', isElsewhere };
    if (this.#without.value) return { words: 'Showing the run without your change.', isElsewhere };
    const action = { label: 'Run again', press: () => void this.run() };
    return isElsewhere
      ? { words: 'Showing the cluster after your commands.', isElsewhere, action }
      : undefined;
  });

  /** The text of the run in the picture, if tasks can be judged by it. A program that fails earns no tick. */
  readonly judgedText: ReadonlySignal<string | undefined> = computed(() => {
    const [run, latest] = [this.#run.value, this.#store.latest.value];
    const hasWorked = (each?: PageRun): boolean => each?.status === 'done' && !firstError(each);
    if (!hasWorked(run) || (this.#isOwn(latest) && !hasWorked(latest))) return undefined;
    return this.isPending.value || this.label.value?.isElsewhere ? undefined : this.program.value;
  });

  readonly metGoals: ReadonlySignal<readonly boolean[]> = computed(() =>
    this.closeUp.goals.map(
      (goal) => this.judgedText.value !== undefined && meetsGoal(goal, this.scene.value),
    ),
  );

  #sceneOf(run: Run, picked: string | undefined): Scene {
    const code = (!this.#without.peek() && this.#run.peek()?.cell?.code) || this.original;
    const isEdited = hasEditedCode(code, this.original, this.closeUp.settings);
    try {
      const scene = sceneOf(this.closeUp, run, picked, undefined, isEdited);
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

  /** Stops a run that's still filling in, which may go on for seconds. What it has drawn stays. */
  stop(): void {
    if (this.#store.run.peek()?.status === 'pending') this.#store.stop();
  }

  pick(subject: string): void {
    this.#picked.value = subject;
    // The build only drew one subject.
    if (!this.#run.peek()) void this.run();
  }

  async #change(change: (text: string) => string, reason: Reason): Promise<void> {
    const waiting = this.#program.waitingText?.peek();
    if (waiting !== undefined) {
      await this.#program.change(change, reason, waiting);
      // The change may have brought back a text that needn't wait, such as the book's.
      if (this.#program.waitingText?.peek() !== undefined) return;
    }
    const shown = this.program.peek();
    return batch(() => {
      this.#wanted.value = change(shown);
      return this.#runs.request(async () => {
        await this.#program.change(change, reason, shown);
        this.stop();
      });
    });
  }
}

/** Whether a command has sent a request that writes. */
export function hasChangedCluster({ events, programEvents }: PageRun): boolean {
  return ofKind(events.slice(programEvents), 'request.sent').some(
    ({ actor, data }) => actor === 'kubectl' && data.method !== 'GET',
  );
}
