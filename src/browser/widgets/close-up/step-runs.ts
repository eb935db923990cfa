/**
 * Manages the runs on a step's page, one for each section: the opening, each what-if, the card and the
 * ending. Their scenes are prebuilt, so scrolling never starts a program. Only the card's program is saved.
 * In other sections, the controls edit a temporary copy.
 */

import { batch, computed, effect, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import type { Micros } from '#engine';
import type { PodLife } from '../../../explain/questions/pod-life.ts';
import { needsNode } from '../../../runtime/needs-node.ts';
import type { Program } from '../../../runtime/protocol.ts';
import { idle } from '../../base/dom/first-interaction.ts';
import type { CloseUp } from '../../pictures/close-ups/close-up.ts';
import { CloseUpState } from '../../pictures/close-ups/close-up-state.ts';
import type { Scene } from '../../pictures/close-ups/scene.ts';
import {
  isSameSetting,
  readSettings,
  type Settings,
  withSettings,
} from '../../pictures/close-ups/settings.ts';
import * as shownRun from '../../pictures/close-ups/shown-run.ts';
import type { ClusterSource } from '../../state/run/page-store.ts';
import type { PageRun, PictureMoment, RunRequest } from '../../state/run/run.ts';
import { APPROVED } from '../../state/run/run.ts';
import type { Cell } from '../cell/cell.ts';
import { buildCardProgram } from '../cell/source.ts';
import { buildBookRunRequest } from './book-request.ts';
import { createStepProgram } from './programs.ts';

const CONTINUED_TITLE = 'the program in the picture';

export interface WhatIf {
  readonly button: string;
  readonly set: Settings;
}

export interface BuiltWhatIf extends WhatIf {
  readonly scene: Scene;
}

interface ProgramCopy {
  readonly state: CloseUpState;
  /** The label of a what-if's button. */
  readonly button: string | undefined;
  /** The settings that Reset discarded, so that it can be undone until the next change. */
  readonly dropped: Signal<Settings | undefined>;
}

/** A later step's picture of the card's run. */
export interface LaterPicture {
  readonly step: number;
  readonly closeUp: CloseUp;
  readonly scene: Scene;
  /** The program that produced the scene. It runs for longer than the card's. */
  readonly program: Program;
  /** Whether the reader selected the step. The page does so by itself if its own step has nothing to draw. */
  readonly isChosen: boolean;
  /** What the edit changes in that step. Undefined for the original run. */
  readonly caption: string | undefined;
  /** The changed lines that the drawing doesn't show. */
  readonly excerpt: readonly string[] | undefined;
}

export class StepRuns implements ClusterSource {
  readonly card: CloseUpState;
  readonly #cell: Cell;
  readonly #engineWarmedUp: Promise<void>;
  readonly #shown = signal(shownRun.INITIAL_SHOWN_RUN);
  readonly #copies = new Map<string | undefined, ProgramCopy>();
  readonly part: ReadonlySignal<shownRun.PagePart> = computed(() => shownRun.shownPart(this.#shown.value));
  readonly used: ReadonlySignal<shownRun.PagePart | undefined> = computed(() => this.#shown.value.used?.part);
  /** Whether a terminal command has chosen what the picture shows. */
  readonly followsCommand: ReadonlySignal<boolean> = computed(() =>
    shownRun.showsCommandsOf(this.#shown.value, this.part.value),
  );
  readonly isProjected: ReadonlySignal<boolean> = computed(() => this.#shown.value.isProjected);
  /** The current section's copy of the program, or undefined while the reader is at the card. */
  readonly copy: ReadonlySignal<ProgramCopy | undefined> = computed(() => this.#copies.get(this.part.value));
  readonly section: ReadonlySignal<PictureMoment['section']> = computed(() =>
    shownRun.sectionOf(this.#shown.value),
  );
  /** What the picture draws. */
  readonly state: ReadonlySignal<CloseUpState> = computed(() => this.copy.value?.state ?? this.card);
  /** The later step's picture that covers this step's own, while the reader is at the card. */
  readonly laterPicture: Signal<LaterPicture | undefined> = signal(undefined);
  /** The Pod's life that the verdict on the card's last run describes. Undefined if that run gets no verdict. */
  readonly judgedLife: Signal<PodLife | 'checking' | undefined> = signal(undefined);

  /** @param scene the prebuilt scene of the unedited program */
  constructor(closeUp: CloseUp, cell: Cell, scene: Scene, whatIfs: readonly BuiltWhatIf[]) {
    this.#cell = cell;
    this.#engineWarmedUp = cell.warmUp();
    this.card = new CloseUpState(closeUp, scene, cell.store, createStepProgram(cell, this.#engineWarmedUp));
    for (const part of ['#opening', '#ending'] as const) this.#addCopy(part, scene);
    for (const [at, whatIf] of whatIfs.entries())
      this.#addCopy(shownRun.whatIfPart(at), whatIf.scene, whatIf);
    cell.store.isAtPicture.subscribe((isAtPicture) => isAtPicture && this.dispatch({ type: 'returned' }));
    cell.store.answer.subscribe((answer) => {
      const part = this.#partOf(cell.store.run.peek());
      if (answer && part && !cell.store.isAtPicture.peek()) this.dispatch({ type: 'answered', part });
    });
  }

  #addCopy(key: shownRun.PagePart, scene: Scene, whatIf?: WhatIf): void {
    const [{ closeUp }, { store, source }] = [this.card, this.#cell];
    const original = withSettings(source.original, whatIf?.set ?? {}, closeUp.settings);
    const dropped = signal<Settings | undefined>(undefined);
    let text = original;
    const state = new CloseUpState(closeUp, scene, store, {
      key,
      original,
      showsCommands: computed(() => shownRun.showsCommandsOf(this.#shown.value, key)),
      async change(change, reason, shown) {
        dropped.value = reason === 'reset' ? readSettings(shown, closeUp.settings) : undefined;
        text = change(shown);
      },
      run: async (timeoutMs) => {
        await this.#engineWarmedUp;
        // End the previous run to reuse its warmed-up worker. That's safe, because this program always yields
        // a new cluster.
        store.end();
        void store.runtimes.warmParts(source.key);
        const run = await store.start({
          ...buildBookRunRequest(source, text, key),
          purpose: 'copy',
          timeoutMs,
        });
        // Preload the rest of the engine when idle, in case the reader goes offline.
        void idle().then(() => Promise.allSettled([store.runtimes.warmEngine()]));
        return run;
      },
    });
    this.#copies.set(key, { state, button: whatIf?.button, dropped });
  }

  dispatch(action: shownRun.ShownRunAction): void {
    this.#shown.value = shownRun.reduce(this.#shown.peek(), action);
  }

  /** Undoes what the controls have changed in the current section's copy of the program. */
  resetCopy(): void {
    const state = this.copy.peek()?.state;
    if (state && state.program.peek() !== state.original) void state.reset();
  }

  /** Applies a control's new settings to the current section's program. */
  set(settings: Settings): Promise<void> {
    return batch(() => {
      this.dispatch({ type: 'moved a control' });
      return this.state.peek().set(settings);
    });
  }

  /**
   * Switches to the card, carrying over the settings that the reader changed in this section, but not those
   * preset by a what-if.
   */
  async bringToCard(): Promise<void> {
    const { original, program, closeUp } = this.state.peek();
    const [before, now] = [original, program.peek()].map((text) => readSettings(text, closeUp.settings));
    const moved = Object.entries(now ?? {}).filter(([name, value]) => !isSameSetting(value, before?.[name]));
    const isInCopy = this.copy.peek() !== undefined;
    this.dispatch({ type: 'used', part: 'card' });
    if (isInCopy && moved.length > 0) await this.set(Object.fromEntries(moved));
  }

  /**
   * Returns the request that creates a cluster for the terminal and the map, matching the run in the picture.
   */
  firstRun(): RunRequest {
    const program = this.#continuedProgram;
    if (program) return { program, purpose: 'page', origin: APPROVED, title: CONTINUED_TITLE };
    const [{ source, origin }, code] = [this.#cell, this.state.peek().program.peek()];
    if (origin.peek().kind === 'submission' || needsNode(buildCardProgram(source, code).files))
      return buildBookRunRequest(source, source.original, '#ending');
    return buildBookRunRequest(source, code, this.copy.peek() && this.part.peek());
  }

  isOutdated(run: PageRun): boolean {
    const isChanged = this.#cell.store.isClusterChanged.peek() || run.stretches.length > 0;
    if (!isChanged && run.title === CONTINUED_TITLE) return run.program !== this.#continuedProgram;
    // Another card's cluster, such as an exercise's, has neither the verdict's moment nor the picture's.
    const needsCardsRun =
      this.section.peek() === 'card' && (this.judgedLife.peek() || this.#cell.store.isAtPicture.peek());
    if (!isChanged && needsCardsRun && !this.#partOf(run)) return true;
    const cluster = { part: this.#partOf(run), isChanged, isReaders: run.purpose !== 'page' };
    return (
      this.#cell.origin.peek().kind !== 'submission' &&
      !shownRun.shouldKeepCluster(this.#shown.peek(), cluster)
    );
  }

  async waitForVerdict(run: PageRun): Promise<Micros | undefined> {
    if (this.#partOf(run) !== 'card') return undefined;
    const { judgedLife } = this;
    return new Promise((resolve) =>
      effect(function () {
        if (judgedLife.value === 'checking') return;
        resolve(judgedLife.value?.run.outcome.at);
        this.dispose();
      }),
    );
  }

  /** The program behind the picture, if it shows an edit from one step in the drawing of another. */
  get #continuedProgram(): Program | undefined {
    const later = this.laterPicture.peek();
    return later?.isChosen ? later.program : undefined;
  }

  #partOf({ cell }: Partial<PageRun> = {}): shownRun.PagePart | undefined {
    if (cell?.key === this.#cell.source.key) return 'card';
    return this.#copies.has(cell?.key) ? (cell?.key as shownRun.PagePart) : undefined;
  }
}
