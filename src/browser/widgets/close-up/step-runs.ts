/**
 * Holds a step's programs, and which of them the picture shows (shown-run.ts). Each section has a program: the opening,
 * each what-if, the card and the ending. Their scenes are prebuilt, so scrolling never starts a program. Only the
 * card's program is saved. In other sections, the controls edit a temporary copy.
 */

import { batch, computed, effect, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import type { Micros } from '#engine';
import type { PodLife } from '../../../explain/questions/pod-life.ts';
import { needsNode } from '../../../runtime/needs-node.ts';
import type { Program } from '../../../runtime/protocol.ts';
import { idle } from '../../base/dom/first-interaction.ts';
import type { CloseUp } from '../../pictures/close-ups/close-up.ts';
import { CloseUpState } from '../../pictures/close-ups/close-up-state.ts';
import { createCopy } from '../../pictures/close-ups/program-runs.ts';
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
import { connectCard } from '../cell/card-program.ts';
import type { Cell } from '../cell/cell.ts';
import { buildCardProgram, fileNameOf } from '../cell/source.ts';
import { buildBookRunRequest } from './book-request.ts';

const CONTINUED_TITLE = 'the program in the picture';

export interface WhatIf {
  readonly button: string;
  readonly set: Settings;
  /** Whether workshops show it. Agendas count a step's slides, so a new what-if would shift their notes. */
  readonly slides?: boolean;
}

export interface BuiltWhatIf extends WhatIf {
  readonly scene: Scene;
}

interface ProgramCopy {
  readonly state: CloseUpState;
  /** The label of a what-if's button. */
  readonly button: string | undefined;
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

/** What the page has found out by following the card's edit through the other steps. */
export interface FollowedEdits {
  /** The Pod's life that the verdict on the card's last run describes. Undefined if that run gets no verdict. */
  readonly life: ReadonlySignal<PodLife | 'checking' | undefined>;
  /** The later step's picture that covers this step's own, while the reader is at the card. */
  readonly picture?: ReadonlySignal<LaterPicture | undefined>;
}

export class StepRuns implements ClusterSource {
  readonly card: CloseUpState;
  readonly #cell: Cell;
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
  /** The step whose picture of the card's run the reader has chosen. It may be this page's own. */
  readonly chosenStep: Signal<number | undefined> = signal(undefined);
  /** Set once the code that follows an edit is on its way. */
  readonly followed: Signal<FollowedEdits | undefined> = signal(undefined);
  readonly laterPicture: ReadonlySignal<LaterPicture | undefined> = computed(
    () => this.followed.value?.picture?.value,
  );
  readonly judgedLife: FollowedEdits['life'] = computed(() => this.followed.value?.life.value);

  /** @param scene the prebuilt scene of the unedited program */
  constructor(closeUp: CloseUp, cell: Cell, scene: Scene, whatIfs: readonly BuiltWhatIf[]) {
    const { store, source } = (this.#cell = cell);
    const copies = new Map<shownRun.PagePart, Partial<BuiltWhatIf>>([
      ['#opening', {}],
      ['#ending', {}],
      ...whatIfs.map((whatIf, at) => [shownRun.whatIfPart(at), whatIf] as const),
    ]);
    this.card = new CloseUpState(closeUp, scene, connectCard(cell));
    const book = {
      name: source.key,
      title: fileNameOf(source.key),
      build: (text: string) => buildCardProgram(source, text),
    };
    const programs = [cell.state];
    for (const [part, copy] of copies) {
      const showsCommands = computed(() => shownRun.showsCommandsOf(this.#shown.value, part));
      const original = withSettings(source.original, copy.set ?? {}, closeUp.settings);
      const program = createCopy(part, original, store, book);
      programs.push(program.state);
      // After a copy's run, preload the rest of the engine, in case the reader goes offline.
      program.state.attempt.subscribe((run) => {
        if (run?.status === 'done') void idle().then(() => Promise.allSettled([store.runtimes.warmEngine()]));
      });
      this.#copies.set(part, {
        state: new CloseUpState(closeUp, copy.scene ?? scene, program, showsCommands),
        button: copy.button,
      });
    }
    void cell.warmUp();
    store.isAtPicture.subscribe((isAtPicture) => isAtPicture && this.dispatch({ type: 'returned' }));
    store.answer.subscribe((answer) => {
      const part = this.#partOf(programs.map((program) => store.runOf(program)).find(Boolean));
      if (answer && part && !store.isAtPicture.peek()) this.dispatch({ type: 'answered', part });
    });
  }

  dispatch(action: shownRun.ShownRunAction): void {
    this.#shown.value = shownRun.reduce(this.#shown.peek(), action);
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
