/** Checks which later steps each run of an edited card affects, and holds the step that's selected. */
import { batch, computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import type { AffectedStep, Findings } from '../../../../explain/change/later-steps/edit-summary.ts';
import { hasErrors, hasFailedRule } from '../../../../explain/questions/half-typed.ts';
import type { PodLife } from '../../../../explain/questions/pod-life.ts';
import type { CloseUpState } from '../../../pictures/close-ups/close-up-state.ts';
import type { EditFollower, FollowedEdit } from '../../../state/run/edit-follower.ts';
import type { PageRun } from '../../../state/run/run.ts';
import type { Cell } from '../../cell/cell.ts';
import { buildCardProgram } from '../../cell/source.ts';

/** The debounce delay before a check. It lets the picture render, and skips a moving slider's values. */
const PAUSE_MS = 120;
/** The delay between a verdict and its extra runs, so that they rarely start while the reader is typing. */
const INVESTIGATION_PAUSE_MS = 400;

interface CheckResult {
  readonly run: PageRun;
  readonly subject: string;
  readonly edit: FollowedEdit | undefined;
  readonly findings?: Findings;
}

/** Logs a failed check. A reader's program can put anything into its trace, so reading it may fail. */
const logError = (error: unknown): undefined => void console.warn(error);

export class EditTracker {
  readonly #cell: Cell;
  readonly #follower: EditFollower;
  /** The card's last run, if it's an edited one that worked. */
  readonly #run = signal<PageRun | undefined>(undefined);
  readonly #subject = signal<string | undefined>(undefined);
  readonly #isBlank = signal(false);
  readonly #checked = signal<CheckResult | undefined>(undefined);
  readonly #selectedStep = signal<number | undefined>(undefined);
  readonly #wasRowUsed = signal(false);

  /** Whether the reader has selected an entry of the row. */
  readonly wasRowUsed: ReadonlySignal<boolean> = this.#wasRowUsed;
  /** The result of the last check. It stays while the next run is being checked. */
  readonly edit: ReadonlySignal<FollowedEdit | undefined> = computed(() => this.#checked.value?.edit);
  /** What the extra runs have shown about `edit`, once they've ended. */
  readonly findings: ReadonlySignal<Findings | undefined> = computed(() => this.#checked.value?.findings);
  /** Whether the run in the picture is still being checked. */
  readonly isChecking: ReadonlySignal<boolean> = computed(() => {
    const [run, subject, checked] = [this.#run.value, this.#subject.value, this.#checked.value];
    return (
      run !== undefined && subject !== undefined && (checked?.run !== run || checked.subject !== subject)
    );
  });
  /** Whether `edit` is about an older run, or about code that has changed since. */
  readonly isStale: ReadonlySignal<boolean> = computed(
    () => this.isChecking.value || this.#checked.value?.run.cell?.code !== this.#cell.text.value,
  );
  /** The Pod's life in the last run, once that run has been checked. */
  readonly judgedLife: ReadonlySignal<PodLife | 'checking' | undefined> = computed(() => {
    if (!this.isChecking.value) return this.edit.value?.edited.life;
    // A run isn't checked once its code has changed, so nothing may wait for its verdict.
    return this.#run.value?.cell?.code === this.#cell.text.value ? 'checking' : undefined;
  });
  /** Whether `selected` is the reader's choice. */
  readonly hasChosenStep: ReadonlySignal<boolean> = computed(() => this.#selectedStep.value !== undefined);
  /** The selected step, as long as the edit affects it. Undefined means this page's own step. */
  readonly selected: ReadonlySignal<AffectedStep | undefined> = computed(() => {
    const { earlier = [], later = [] } = this.edit.value ?? {};
    const number = this.#selectedStep.value;
    if (number !== undefined)
      return [...earlier, ...later].find(({ step, lastStep }) => step <= number && number <= lastStep);
    // If this step has nothing to draw, show where the Pod stopped, unless a control of this picture is in use.
    const isReplaced = this.#isBlank.value && this.#run.value?.trigger !== 'control';
    return isReplaced ? earlier.find(({ isFailure }) => isFailure) : undefined;
  });

  constructor(cell: Cell, card: CloseUpState, follower: EditFollower) {
    this.#cell = cell;
    this.#follower = follower;
    cell.store.run.subscribe((run) => this.#handleRun(run));
    effect(() => {
      // A status label means that the picture shows something else, such as the original run.
      if (card.label.value) return;
      this.#subject.value = card.scene.value.subject;
      this.#isBlank.value = card.scene.value.facts === undefined;
    });
    effect(() => this.#scheduleCheck());
    effect(() => this.#scheduleInvestigation());
  }

  select(step: number | undefined): void {
    this.#selectedStep.value = step ?? this.#cell.step;
    this.#wasRowUsed.value = true;
  }

  #handleRun(run: PageRun | undefined): void {
    const { source, origin } = this.#cell;
    if (run?.cell?.key !== source.key || run.status === 'pending' || run.id === this.#run.peek()?.id) return;
    const isEdited = run.cell.code !== source.original && origin.peek().kind !== 'submission';
    batch(() => {
      this.#run.value =
        isEdited && run.status === 'done' && (!hasErrors(run) || hasFailedRule(run.events)) ? run : undefined;
      // Clear a selected step that's no longer affected. Otherwise, its picture could come back while the
      // reader drags a slider.
      if (!isEdited || (run.trigger === 'control' && !this.selected.peek()))
        this.#selectedStep.value = undefined;
    });
  }

  /** Starts checking the current run after a pause. Returns a function that cancels the check. */
  #scheduleCheck(): (() => void) | undefined {
    const [run, subject] = [this.#run.value, this.#subject.value];
    if (!run || subject === undefined) return void (this.#checked.value = undefined);
    // Skip the check if it's done, or if the code has changed again and its next run needs the CPU.
    if (!this.isChecking.value || run.cell?.code !== this.#cell.text.value) return undefined;
    return this.#schedule(PAUSE_MS, async (signal) => ({
      run,
      subject,
      edit: await this.#follow(run, subject, signal).catch(logError),
    }));
  }

  /** Starts the extra runs for the verdict that's shown. The next edit makes it stale, which cancels them. */
  #scheduleInvestigation(): (() => void) | undefined {
    const checked = this.#checked.value;
    if (!checked?.edit || checked.findings || this.isStale.value) return undefined;
    return this.#schedule(INVESTIGATION_PAUSE_MS, async (signal) => ({
      ...checked,
      findings: (await checked.edit?.investigate(signal).catch(logError)) ?? { notes: [] },
    }));
  }

  #schedule(pauseMs: number, check: (signal: AbortSignal) => Promise<CheckResult>): () => void {
    const canceled = new AbortController();
    const pause = setTimeout(async () => {
      const result = await check(canceled.signal);
      if (!canceled.signal.aborted) this.#checked.value = result;
    }, pauseMs);
    return () => {
      clearTimeout(pause);
      canceled.abort();
    };
  }

  #follow(run: PageRun, subject: string, signal: AbortSignal): Promise<FollowedEdit | undefined> {
    const { step, source } = this.#cell;
    const { program, cell, events, programEvents, untraced } = run;
    const original = cell?.original ?? buildCardProgram(source, source.original);
    const withoutCommands = { events: events.slice(0, programEvents), untraced };
    return this.#follower.follow({ step, program, original, run: withoutCommands, subject }, signal);
  }
}
