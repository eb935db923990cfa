/** Checks which later steps each run of an edited card affects, and works out which one's picture to show. */

import { computed, type ReadonlySignal } from '@preact/signals';
import type { AffectedStep } from '../../../../explain/change/later-steps/edit-summary.ts';
import { hasErrors, hasFailedRule } from '../../../../explain/questions/half-typed.ts';
import type { PodLife } from '../../../../explain/questions/pod-life.ts';
import { VIEW_SEPARATOR } from '../../../pictures/close-ups/close-up.ts';
import type { Scene } from '../../../pictures/close-ups/scene.ts';
import { type Edit, type FollowedEdit, followEdit } from '../../../state/run/follow-edit.ts';
import type { PageRun } from '../../../state/run/run.ts';
import { isCurrent } from '../../../state/run/run.ts';
import type { RunSlot, Ticket } from '../../../state/run/run-service.ts';
import type { Cell } from '../../cell/cell.ts';
import { buildCardProgram } from '../../cell/source.ts';
import type { StepRuns } from '../step-runs.ts';

/** The debounce delay before a check. It lets the picture render, and skips a moving slider's values. */
const PAUSE_MS = 120;

interface CheckResult {
  readonly run: PageRun;
  readonly subject: string;
  readonly picked: string | undefined;
  readonly edit: FollowedEdit | undefined;
}

export class EditTracker {
  readonly #cell: Cell;
  readonly #check: RunSlot<CheckResult>;
  readonly #runs: StepRuns;
  /** The ID of the card's last run, if it's an edited one that worked. Commands add to a run, but keep its ID. */
  readonly #runId: ReadonlySignal<number | undefined>;
  readonly #run: ReadonlySignal<PageRun | undefined>;
  /** The card's scene and what the reader has picked in it, without those that have a label, such as the original. */
  readonly #view: ReadonlySignal<{ readonly scene?: Scene; readonly picked?: string | undefined }>;
  readonly #subject = computed(() => this.#view.value.scene?.subject);
  readonly #picked = computed(() => this.#view.value.picked);
  readonly #checked = computed(() =>
    this.#subject.value === undefined ? undefined : this.#check.lastResult.value,
  );

  /** The code of the card's last run, if that run gets checked. */
  readonly code: ReadonlySignal<string | undefined> = computed(() => this.#run.value?.cell?.code);
  /** The result of the last check. It stays while the next run is being checked. */
  readonly edit: ReadonlySignal<FollowedEdit | undefined> = computed(() => this.#checked.value?.edit);
  /** Whether we couldn't check the run in the picture, for example without a network. */
  readonly hasFailed: ReadonlySignal<boolean> = computed(() => this.#check.failure.value !== undefined);
  /** Whether the run in the picture is still being checked. */
  readonly isChecking: ReadonlySignal<boolean> = computed(() => {
    const [run, subject, checked] = [this.#run.value, this.#subject.value, this.#checked.value];
    const isChecked =
      checked?.run === run && checked?.subject === subject && checked?.picked === this.#picked.value;
    return run !== undefined && subject !== undefined && !isChecked && !this.hasFailed.value;
  });
  /** Whether `edit` is about the card's last run, although it may follow another Pod than the one that's picked. */
  readonly hasCheckedRun: ReadonlySignal<boolean> = computed(
    () => this.#checked.value?.run === this.#run.value,
  );
  /** Whether `edit` is about an older run, or about code that has changed since. */
  readonly isStale: ReadonlySignal<boolean> = computed(
    () => this.isChecking.value || !isCurrent(this.#checked.value?.run.cell, this.#cell.text.value),
  );
  /** The Pod's life in the last run, once that run has been checked. */
  readonly judgedLife: ReadonlySignal<PodLife | 'checking' | undefined> = computed(() => {
    if (!this.isChecking.value) return this.edit.value?.edited.life;
    // A run isn't checked once its code has changed, so nothing may wait for its verdict.
    return isCurrent(this.#run.value?.cell, this.#cell.text.value) ? 'checking' : undefined;
  });
  /** Whether `selected` is the reader's choice. */
  readonly hasChosenStep: ReadonlySignal<boolean> = computed(() => this.#runs.chosenStep.value !== undefined);
  /** The selected step, as long as the edit affects it. Undefined means this page's own picture. */
  readonly selected: ReadonlySignal<AffectedStep | undefined> = computed(() => {
    const { earlier = [], later = [], replacesSubject } = this.edit.value ?? {};
    const [number, own] = [this.#runs.chosenStep.value, this.#cell.step];
    // Don't replace the picture unasked while one of its controls is in use.
    const mayReplace = this.#run.value?.purpose !== 'control' || this.#picked.value !== undefined;
    const ofOtherPod =
      replacesSubject && mayReplace ? { step: own, lastStep: own, title: '', summary: '' } : undefined;
    if (number !== undefined)
      return (
        [...earlier, ...later].find(({ step, lastStep }) => step <= number && number <= lastStep) ??
        ofOtherPod
      );
    // If this step has nothing to draw, show where the Pod stopped.
    const isReplaced = (this.#view.value.scene?.facts === undefined || replacesSubject) && mayReplace;
    return (isReplaced ? earlier.find(({ isFailure }) => isFailure) : undefined) ?? ofOtherPod;
  });

  constructor(cell: Cell, runs: StepRuns) {
    this.#cell = cell;
    this.#runs = runs;
    const { card } = runs;
    const { shown } = cell.state;
    this.#runId = computed(() =>
      shown.value && isWorthFollowing(cell, shown.value) ? shown.value.id : undefined,
    );
    this.#run = computed(() => (this.#runId.value ? shown.peek() : undefined));
    let view = {};
    this.#view = computed(() => {
      if (!card.label.value)
        view = { scene: card.scene.value, picked: card.picked.value?.split(VIEW_SEPARATOR)[0] };
      return view;
    });
    this.#check = cell.store.service.want('verdict', () => {
      const [run, subject, picked] = [this.#run.value, this.#subject.value, this.#picked.value];
      // Skip the check if the code has changed again, because its next run needs the CPU.
      if (!run || subject === undefined || !isCurrent(run.cell, cell.text.value)) return false;
      return {
        key: `${run.id} ${subject} ${picked}`,
        pauseMs: PAUSE_MS,
        run: async (ticket) => ({
          run,
          subject,
          picked,
          edit: await this.#follow(run, { subject, picked }, ticket),
        }),
      };
    });
    this.#run.subscribe((run) => {
      if (!run) this.#check.clear();
      // Forget a chosen step that isn't affected anymore, or its picture could come back while a slider moves.
      const isReset = isCurrent(shown.peek()?.cell, cell.source.original);
      if (isReset || (run?.purpose === 'control' && !this.selected.peek())) runs.chosenStep.value = undefined;
    });
  }

  select(step: number | undefined): void {
    this.#runs.chosenStep.value = step ?? this.#cell.step;
  }

  #follow(
    run: PageRun,
    choice: Pick<Edit, 'subject' | 'picked'>,
    ticket: Ticket,
  ): Promise<FollowedEdit | undefined> {
    const { step, source, store } = this.#cell;
    const { program, cell, events, programEvents, untraced } = run;
    const original = cell?.original ?? buildCardProgram(source, source.original);
    const withoutCommands = { events: events.slice(0, programEvents), untraced };
    return followEdit({ step, program, original, run: withoutCommands, ...choice }, store.runner, ticket);
  }
}

function isWorthFollowing({ source, origin }: Cell, run: PageRun): boolean {
  const isEdited = !isCurrent(run.cell, source.original) && origin.value.kind !== 'submission';
  return isEdited && run.status === 'done' && (!hasErrors(run) || hasFailedRule(run.events));
}
