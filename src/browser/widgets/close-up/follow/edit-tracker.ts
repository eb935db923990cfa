/** Checks which later steps each run of an edited card affects, and holds the step that's selected. */
import { batch, computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import type { AffectedStep } from '../../../../explain/change/later-steps/edit-summary.ts';
import { hasErrors, hasFailedRule } from '../../../../explain/questions/half-typed.ts';
import type { PodLife } from '../../../../explain/questions/pod-life.ts';
import { VIEW_SEPARATOR } from '../../../pictures/close-ups/close-up.ts';
import type { CloseUpState } from '../../../pictures/close-ups/close-up-state.ts';
import { type Edit, type FollowedEdit, followEdit } from '../../../state/run/follow-edit.ts';
import type { PageRun } from '../../../state/run/run.ts';
import type { RunSlot, Ticket } from '../../../state/run/run-service.ts';
import type { Cell } from '../../cell/cell.ts';
import { buildCardProgram } from '../../cell/source.ts';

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
  /** The card's last run, if it's an edited one that worked. */
  readonly #run = signal<PageRun | undefined>(undefined);
  readonly #subject = signal<string | undefined>(undefined);
  /** The subject that the reader has picked, if any. */
  readonly #picked = signal<string | undefined>(undefined);
  readonly #isBlank = signal(false);
  readonly #checked = computed(() =>
    this.#subject.value === undefined ? undefined : this.#check.lastResult.value,
  );
  readonly #selectedStep = signal<number | undefined>(undefined);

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
  /** The selected step, as long as the edit affects it. Undefined means this page's own picture. */
  readonly selected: ReadonlySignal<AffectedStep | undefined> = computed(() => {
    const { earlier = [], later = [], replacesSubject } = this.edit.value ?? {};
    const [number, own] = [this.#selectedStep.value, this.#cell.step];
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
    const isReplaced = (this.#isBlank.value || replacesSubject) && mayReplace;
    return (isReplaced ? earlier.find(({ isFailure }) => isFailure) : undefined) ?? ofOtherPod;
  });

  constructor(cell: Cell, card: CloseUpState) {
    this.#cell = cell;
    this.#check = cell.store.service.want('verdict', () => {
      const [run, subject, picked] = [this.#run.value, this.#subject.value, this.#picked.value];
      // Skip the check if the code has changed again, because its next run needs the CPU.
      if (!run || subject === undefined || run.cell?.code !== cell.text.value) return false;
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
    cell.store.run.subscribe((run) => this.#handleRun(run));
    effect(() => {
      // A status label means that the picture shows something else, such as the original run.
      if (card.label.value) return;
      this.#subject.value = card.scene.value.subject;
      this.#picked.value = card.picked.value?.split(VIEW_SEPARATOR)[0];
      this.#isBlank.value = card.scene.value.facts === undefined;
    });
  }

  select(step: number | undefined): void {
    this.#selectedStep.value = step ?? this.#cell.step;
  }

  #handleRun(run: PageRun | undefined): void {
    const { source, origin } = this.#cell;
    if (run?.cell?.key !== source.key || run.status === 'pending' || run.id === this.#run.peek()?.id) return;
    const isEdited = run.cell.code !== source.original && origin.peek().kind !== 'submission';
    batch(() => {
      this.#run.value =
        isEdited && run.status === 'done' && (!hasErrors(run) || hasFailedRule(run.events)) ? run : undefined;
      if (!this.#run.peek()) this.#check.clear();
      // Clear a selected step that's no longer affected. Otherwise, its picture could come back while the
      // reader drags a slider.
      if (!isEdited || (run.purpose === 'control' && !this.selected.peek()))
        this.#selectedStep.value = undefined;
    });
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
