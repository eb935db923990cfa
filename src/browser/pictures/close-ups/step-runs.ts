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
import { ENDING, OPENING, type Part, type ShownRun, shownRun, whatIfPart } from './shown-run.ts';

export interface WhatIf {
  readonly button: string;
  readonly set: Settings;
}

export interface BuiltWhatIf extends WhatIf {
  readonly scene: Scene;
}

/** An exercise or a program under More that names a subject for the picture. */
export interface OtherProgram extends StepProgram {
  readonly key: string;
  readonly scene: Scene;
  /** The scene is from the book's text, so it doesn't count while the card has another. */
  readonly isChanged: ReadonlySignal<boolean>;
}

export interface StepPage {
  readonly closeUp: CloseUp;
  readonly store: PageStore;
  readonly card: StepProgram;
  /** The book's run. */
  readonly scene: Scene;
  readonly whatIfs: readonly BuiltWhatIf[];
  readonly others: readonly OtherProgram[];
  /** Runs this text of the step's program, under a part's key. */
  runCopy(key: string, text: string, timeoutMs?: number): Promise<unknown>;
}

export class StepRuns {
  readonly cardPart: Part;
  readonly card: CloseUpState;
  readonly reading = signal<Part>(OPENING);
  readonly used = signal<Part | undefined>(undefined);
  readonly isProjected = signal(false);
  readonly #page: StepPage;
  readonly #parts = new Map<string, { readonly part: Part; readonly state: CloseUpState }>();
  /** The text of a copy before Reset, by its part's key. */
  readonly #dropped = signal<Readonly<Record<string, string | undefined>>>({});
  /** The value of `used` that the last command has set. */
  readonly #commanded = signal<Part | undefined>(undefined);

  constructor(page: StepPage) {
    const { closeUp, store, card, scene } = (this.#page = page);
    this.cardPart = { kind: 'card', key: closeUp.program };
    this.card = this.#add(this.cardPart, scene, card);
    for (const part of [OPENING, ENDING]) this.#addCopy(part, scene, card.original);
    for (const [index, whatIf] of page.whatIfs.entries())
      this.#addCopy(
        whatIfPart(index),
        whatIf.scene,
        withSettings(card.original, whatIf.set, closeUp.settings),
      );
    for (const other of page.others) this.#add({ kind: 'more', key: other.key }, other.scene, other);

    store.answer.subscribe((answer) => answer && this.#showAnswering());
  }

  /** Until the next scroll, the picture shows the cluster that has answered a command. */
  #showAnswering(): void {
    const { part } = this.#parts.get(this.#page.store.run.peek()?.cell?.key ?? '') ?? {};
    if (!part) return;
    // Controls only change a copy next to that copy's own text.
    const isAway = part.kind === 'text' && part.key !== this.shown.peek().part.key;
    const used: Part = { key: part.key, kind: isAway ? 'ending' : part.kind };
    batch(() => (this.used.value = this.#commanded.value = used));
  }

  #add(part: Part, scene: Scene, program: StepProgram): CloseUpState {
    const state = new CloseUpState(this.#page.closeUp, scene, this.#page.store, program);
    this.#parts.set(part.key, { part, state });
    return state;
  }

  #addCopy(part: Part, scene: Scene, original: string): void {
    let text = original;
    this.#add(part, scene, {
      key: part.key,
      original,
      showsCommands: computed(
        () => this.used.value?.key === part.key && this.used.value === this.#commanded.value,
      ),
      change: async (change, _, shown) => void (text = change(shown)),
      run: (timeoutMs) => this.#page.runCopy(part.key, text, timeoutMs),
    });
  }

  #stateOf({ key }: Part): CloseUpState {
    return this.#parts.get(key)?.state ?? this.card;
  }

  readonly shown: ReadonlySignal<ShownRun> = computed(() =>
    shownRun({
      reading: this.reading.value,
      used: this.used.value,
      isProjected: this.isProjected.value,
      drawable: this.#page.others
        .filter(({ key, isChanged }) => !isChanged.value || this.#parts.get(key)?.state.hasRun.value)
        .map(({ key }) => key),
    }),
  );

  /** What the picture draws. */
  readonly state: ReadonlySignal<CloseUpState> = computed(() => this.#stateOf(this.shown.value.part));

  /** The what-if whose run or copy the picture shows. */
  readonly whatIf: ReadonlySignal<WhatIf | undefined> = computed(() =>
    this.#page.whatIfs.find((_, index) => whatIfPart(index).key === this.shown.value.part.key),
  );

  /** The text whose settings the controls show. Another program has no settings, so they show the card's. */
  readonly program: ReadonlySignal<string> = computed(
    () => (this.shown.value.part.kind === 'more' ? this.card : this.state.value).program.value,
  );

  /** Reset has dropped the copy of the part that's shown, and `undoReset` would bring it back. */
  readonly isDropped: ReadonlySignal<boolean> = computed(
    () => this.#dropped.value[this.shown.value.part.key] !== undefined,
  );

  /** Moves a control. Busy day always belongs to the card. */
  set(settings: Settings): Promise<void> {
    const { part, controlsChange } = this.shown.peek();
    if (controlsChange === 'card' || 'busyDay' in settings) return this.#setInCard(settings);
    this.#keepDropped(part, undefined);
    return this.state.peek().set(settings);
  }

  /** The card may be on a busy day while the picture shows one Pod, which is what these controls are about. */
  #setInCard(settings: Settings): Promise<void> {
    const { busyDay } = settingsIn(this.program.peek(), this.#page.closeUp.settings);
    return batch(() => {
      this.used.value = this.cardPart;
      return this.card.set({ ...(busyDay === false && { busyDay }), ...settings });
    });
  }

  /** Puts the controls that the reader has moved in this copy into the card. A what-if's own settings stay behind. */
  async bringToCard(): Promise<void> {
    const { original, program, closeUp } = this.state.peek();
    const [before, now] = [original, program.peek()].map((text) => settingsIn(text, closeUp.settings));
    const moved = Object.entries(now ?? {}).filter(([name, value]) => !isSameSetting(value, before?.[name]));
    if (this.shown.peek().part.kind === 'text' && moved.length > 0)
      await this.#setInCard(Object.fromEntries(moved));
    else this.used.value = this.cardPart;
  }

  /** Drops the copy that's shown. */
  reset(): Promise<void> {
    const state = this.state.peek();
    this.#keepDropped(this.shown.peek().part, state.program.peek());
    return state.reset();
  }

  undoReset(): Promise<void> {
    const text = this.#dropped.peek()[this.shown.peek().part.key] ?? '';
    this.#keepDropped(this.shown.peek().part, undefined);
    return this.state.peek().set(settingsIn(text, this.#page.closeUp.settings));
  }

  #keepDropped({ key }: Part, text: string | undefined): void {
    this.#dropped.value = { ...this.#dropped.peek(), [key]: text };
  }

  /**
   * Whether the next command should go to the run in the picture instead of this one. A cluster that commands have
   * changed always stays. So does the one of the reader's own program, unless they're looking at a what-if.
   */
  isLeftBehind(run: PageRun): boolean {
    const { part } = this.#parts.get(run.cell?.key ?? '') ?? {};
    if (!part || part.kind === 'more' || hasChangedCluster(run) || run.stretches.length > 0) return false;
    const isReaders = part.kind === 'card' && run.trigger !== 'page';
    return part.key !== this.forTerminal.key && (!isReaders || this.whatIf.peek() !== undefined);
  }

  /** The key and the text of the run that the terminal starts with. */
  get forTerminal(): { readonly key: string; readonly code: string } {
    const { part } = this.shown.peek();
    return { key: (part.kind === 'more' ? this.cardPart : part).key, code: this.program.peek() };
  }
}
