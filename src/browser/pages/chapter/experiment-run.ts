/** Runs a chapter's experiment on a fresh cluster with the reader's files. Nothing here is saved. */
import { computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import type { ChapterLog } from '../../../compact/chapters/chapter-log.ts';
import type { Experiment } from '../../../explain/chapters/definitions/definition.ts';
import type { ChapterFiles } from '../../../explain/chapters/files.ts';
import { computeInBackground, runOnFreshCluster } from './background-runs.ts';
import type { ChapterCard } from './chapter-card.ts';
import type { Section } from './follow-chapter.ts';
import type { ShownRun } from './shown-run.ts';

interface Setup {
  readonly files: ChapterFiles;
  /** The reader's commands, which follow the experiment's. */
  readonly typed: readonly string[];
}

export interface ExperimentResult extends Setup {
  readonly position: number;
  /** Undefined if the files don't run. */
  readonly log: ChapterLog | undefined;
}

export class ExperimentRun {
  readonly definition: Experiment;
  readonly position = signal(0);
  readonly typed = signal<readonly string[]>([]);
  /** Whether the reader has used the experiment. It then stays in the picture when they go up to the card. */
  readonly isInUse = signal(false);
  readonly isShown: ReadonlySignal<boolean>;
  /** The latest result. It stays while the next one is pending, so that the picture doesn't flicker. */
  readonly result = signal<ExperimentResult | undefined>(undefined);
  readonly #card: ChapterCard;
  /** The runs of one setup, by the slider's position. */
  #cache = { key: '', logs: new Map<number, Promise<ChapterLog | undefined>>() };

  constructor(
    definition: Experiment,
    card: ChapterCard,
    own: ReadonlySignal<ShownRun>,
    section: ReadonlySignal<Section>,
  ) {
    this.definition = definition;
    this.#card = card;
    const isInText = computed(() => section.value.kind === 'experiment');
    this.isShown = computed(() => isInText.value || (this.isInUse.value && section.value.hasEditor));
    section.subscribe(({ kind }) => {
      if (kind === 'opening' || kind === 'passage') this.isInUse.value = false;
    });

    const setup = computed((): Setup | false => {
      const { files = card.bookFiles, isOld, isStarting } = own.value;
      // Code from a link doesn't run until the reader presses Run.
      if (card.cell.origin.value.waitsForRun) return { files: card.bookFiles, typed: [] };
      return !isOld && !isStarting && !card.isOpening.value && { files, typed: this.typed.value };
    });
    const latest = computeInBackground(
      () => this.isShown.value && setup.value && { ...setup.value, position: this.position.value },
      async ({ position, ...each }) => ({ ...each, position, log: await this.#run(each, position) }),
    );
    effect(() => {
      if (latest.value) this.result.value = latest.value;
    });
    // Run the other positions ahead of time, so that dragging is instant, but not while the reader edits.
    computeInBackground(
      () => isInText.value && this.result.value !== undefined && setup.value,
      async (each) => {
        for (let position = 0; position <= definition.max && isInText.peek(); position++)
          if (this.#cache.key === JSON.stringify(each)) await this.#run(each, position);
      },
    );
  }

  #run(setup: Setup, position: number): Promise<ChapterLog | undefined> {
    const key = JSON.stringify(setup);
    if (key !== this.#cache.key) this.#cache = { key, logs: new Map() };
    const commands = [...this.definition.listCommands(position), ...setup.typed];
    const log = this.#cache.logs.get(position) ?? runOnFreshCluster(this.#card, setup.files, commands);
    this.#cache.logs.set(position, log);
    return log;
  }
}
