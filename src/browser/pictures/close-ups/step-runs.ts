/**
 * The runs of a step's page, one for each of its parts. The build has made a scene for each, so reading never starts
 * a program. Only the card's program is saved: a control in the text changes a copy, which lasts until a reload.
 */
import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import type { PageStore } from '../../state/run/page-store.ts';
import type { PageRun } from '../../state/run/run.ts';
import type { CloseUp } from './close-up.ts';
import { CloseUpState, hasChangedCluster, type StepProgram } from './close-up-state.ts';
import type { Scene } from './scene.ts';
import { isSameSetting, type Settings, settingsIn, withSettings } from './settings.ts';
import {
  type Action,
  AT_THE_START,
  commandsStay,
  type Part,
  reduce,
  shownPart,
  showsCommandsOf,
  whatIfPart,
} from './shown-run.ts';

export interface WhatIf {
  readonly button: string;
  readonly set: Settings;
}

export interface BuiltWhatIf extends WhatIf {
  readonly scene: Scene;
}

export interface StepPage {
  readonly closeUp: CloseUp;
  readonly store: PageStore;
  readonly card: StepProgram;
  /** The book's run. */
  readonly scene: Scene;
  readonly whatIfs: readonly BuiltWhatIf[];
  /** Runs this text of the step's program, under a part's name. */
  runCopy(part: Part, text: string, timeoutMs?: number): Promise<unknown>;
}

export class StepRuns {
  readonly card: CloseUpState;
  readonly #shown = signal(AT_THE_START);
  readonly #copies = new Map<string | undefined, CloseUpState>();
  /** The settings of each copy before Reset. */
  readonly #dropped = signal<Partial<Record<Part, Settings | undefined>>>({});
  readonly part: ReadonlySignal<Part> = computed(() => shownPart(this.#shown.value));
  readonly used: ReadonlySignal<Part | undefined> = computed(() => this.#shown.value.used?.part);
  readonly isProjected: ReadonlySignal<boolean> = computed(() => this.#shown.value.isProjected);
  /** What the picture draws. */
  readonly state: ReadonlySignal<CloseUpState> = computed(
    () => this.#copies.get(this.part.value) ?? this.card,
  );
  /** The what-if whose copy the picture shows. */
  readonly whatIf: ReadonlySignal<WhatIf | undefined>;
  /** Reset has dropped the changes to the copy that's shown. */
  readonly canUndoReset: ReadonlySignal<boolean> = computed(() => !!this.#dropped.value[this.part.value]);

  constructor({ closeUp, store, card, scene, whatIfs, runCopy }: StepPage) {
    this.card = new CloseUpState(closeUp, scene, store, card);
    this.whatIf = computed(() => whatIfs.find((_, index) => whatIfPart(index) === this.part.value));
    const addCopy = (key: Part, built: Scene, settings: Settings = {}): void => {
      const original = withSettings(card.original, settings, closeUp.settings);
      let text = original;
      const copy: StepProgram = {
        key,
        original,
        showsCommands: computed(() => showsCommandsOf(this.#shown.value, key)),
        change: async (change, _, shown) => void (text = change(shown)),
        run: (timeoutMs) => runCopy(key, text, timeoutMs),
      };
      this.#copies.set(key, new CloseUpState(closeUp, built, store, copy));
    };
    addCopy('#opening', scene);
    addCopy('#ending', scene);
    for (const [index, whatIf] of whatIfs.entries()) addCopy(whatIfPart(index), whatIf.scene, whatIf.set);
    store.answer.subscribe((answer) => {
      const part = this.#partOf(store.run.peek());
      if (answer && part) this.dispatch({ type: 'answered', part });
    });
  }

  dispatch(action: Action): void {
    this.#shown.value = reduce(this.#shown.peek(), action);
  }

  /** Moves a control. */
  set(settings: Settings): Promise<void> {
    return batch(() => {
      this.dispatch({ type: 'moved a control' });
      this.#keepDropped(undefined);
      return this.state.peek().set(settings);
    });
  }

  /** Puts the controls that the reader has moved in this copy into the card. A what-if's own settings stay behind. */
  async bringToCard(): Promise<void> {
    const state = this.state.peek();
    const before = settingsIn(state.original, state.closeUp.settings);
    const moved = Object.entries(this.#settings()).filter(([name, now]) => !isSameSetting(now, before[name]));
    this.dispatch({ type: 'used', part: 'card' });
    if (state !== this.card && moved.length > 0) await this.set(Object.fromEntries(moved));
  }

  /** Drops the changes to the copy that's shown. */
  reset(): Promise<void> {
    this.#keepDropped(this.#settings());
    return this.state.peek().reset();
  }

  undoReset(): Promise<void> {
    const settings = this.#dropped.peek()[this.part.peek()] ?? {};
    this.#keepDropped(undefined);
    return this.state.peek().set(settings);
  }

  /** Whether the next command should go to the run in the picture instead of this one. */
  isLeftBehind(run: PageRun): boolean {
    const isChanged = hasChangedCluster(run) || run.stretches.length > 0;
    const cluster = { part: this.#partOf(run), isChanged, isReaders: run.trigger !== 'page' };
    return !commandsStay(this.#shown.peek(), cluster);
  }

  #settings(): Settings {
    return settingsIn(this.state.peek().program.peek(), this.card.closeUp.settings);
  }

  #keepDropped(settings: Settings | undefined): void {
    this.#dropped.value = { ...this.#dropped.peek(), [this.part.peek()]: settings };
  }

  #partOf(run: PageRun | undefined): Part | undefined {
    const key = run?.cell?.key;
    if (key === this.card.closeUp.program) return 'card';
    return this.#copies.has(key) ? (key as Part) : undefined;
  }
}
