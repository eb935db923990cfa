/**
 * Decides when a page's runs start. Each part of the page has a slot, and puts the job that it wants there. The
 * service waits for a pause in the typing, keeps the order, cancels outdated jobs, and tries again after a failure.
 */

import { batch, computed, effect, type ReadonlySignal, signal, untracked } from '@preact/signals';
import { failureOf, type SandboxFailure } from '../../../runtime/failure.ts';
import { waitForNextTry } from '../../base/loading/load.ts';

/** The picture's jobs start at once. The others wait for all higher priorities, and take turns. */
const PRIORITIES = ['picture', 'verdict', 'extra'] as const;
export type Priority = (typeof PRIORITIES)[number];

/** How long a job that the picture doesn't need waits for the next key. */
const TYPING_REST_MS = 400;
/** How long a replaced job may go on by default. Stopping its program would discard a warmed-up worker. */
const GRACE_MS = 1_000;

/** A job's permission to run. Once its signal aborts, the job has to stop its program. */
export class Ticket extends AbortController {
  /** Whether the page has stopped wanting the job. */
  isStale = false;
  /** Whether the job has failed before, and the service is trying it again. */
  isRetry = false;

  /** Ends a job that isn't wanted anymore. Call it before each of the job's programs. */
  throwIfStale(): void {
    if (this.isStale) throw new DOMException('The job was replaced.', 'AbortError');
  }
}

/** One run, or several that answer one question. If `run` rejects, the failure is ours, and isn't cached. */
export interface Job<Result> {
  /** Identifies the job's input. The slot doesn't repeat its last job if the key is the same. */
  readonly key?: string;
  readonly pauseMs?: number | undefined;
  /** A job waits for the one that it replaces, for the shorter of their two graces, and then aborts it. */
  readonly graceMs?: number | undefined;
  run(ticket: Ticket): Promise<Result>;
}

interface Attempt<Result> {
  readonly job: Job<Result>;
  readonly ticket: Ticket;
  /** Tells the caller of `request` that the job has ended, or was dropped. */
  readonly end: () => void;
}

export class RunSlot<Result> {
  readonly #wanted = signal<Job<Result> | undefined>(undefined);
  readonly #waiting = signal<Attempt<Result> | undefined>(undefined);
  readonly #active = signal<Attempt<Result> | undefined>(undefined);
  readonly #last = signal<(Attempt<Result> & { readonly result: Result }) | undefined>(undefined);
  readonly #failure = signal<SandboxFailure | undefined>(undefined);
  readonly #service: RunService;
  /** Whether the waiting job's pause is over. */
  #isDue = false;
  #lastTicket: Ticket | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #graceTimer: ReturnType<typeof setTimeout> | undefined;

  readonly priority: Priority;
  /** The ticket of the job that's running, which may already be stale. */
  readonly running: ReadonlySignal<Ticket | undefined> = computed(() => this.#active.value?.ticket);
  readonly isBusy: ReadonlySignal<boolean> = computed(() => !!(this.#waiting.value ?? this.#active.value));
  /** Why we couldn't run the wanted job, after its second try. It stays during further tries. */
  readonly failure: ReadonlySignal<SandboxFailure | undefined> = this.#failure;
  /** The result for the wanted job's key. */
  readonly result: ReadonlySignal<Result | undefined> = computed(() => {
    const [job, last] = [this.#wanted.value, this.#last.value];
    return job && last?.job.key === job.key ? last?.result : undefined;
  });
  /** The last result, even if it's out of date, for a view that would flicker without one. A failure hides it. */
  readonly lastResult: ReadonlySignal<Result | undefined> = computed(() =>
    this.#failure.value ? undefined : this.#last.value?.result,
  );
  /** Whether the wanted job has neither a result nor a failure yet. */
  readonly isPending: ReadonlySignal<boolean> = computed(
    () =>
      !!this.#wanted.value && !this.#failure.value && this.#last.value?.job.key !== this.#wanted.value.key,
  );

  constructor(service: RunService, priority: Priority) {
    this.#service = service;
    this.priority = priority;
  }

  /** Whether a job is waiting behind the one that's running. */
  get hasNext(): boolean {
    return this.#waiting.value !== undefined;
  }

  /** Whether a job has ever started in this slot. */
  get hasBegun(): boolean {
    return this.#lastTicket !== undefined;
  }

  /** Replaces the wanted job. Resolves when the job has ended, or was replaced before it began. */
  async request(job: Job<Result> | undefined): Promise<void> {
    if (job?.key !== undefined && job.key === this.#wanted.peek()?.key) return;
    const isCached = job?.key !== undefined && job.key === this.#last.peek()?.job.key;
    return new Promise((end) =>
      batch(() => {
        this.dropWaitingJob();
        this.#wanted.value = job;
        this.#failure.value = undefined;
        if (this.#lastTicket) this.#lastTicket.isStale = true;
        const defaultPauseMs = this.priority === 'picture' ? 0 : TYPING_REST_MS;
        if (job && !isCached) return this.#enqueue(job, new Ticket(), end, job.pauseMs ?? defaultPauseMs);
        this.#abortAfter(GRACE_MS);
        end();
      }),
    );
  }

  /** Resolves once no job is waiting or running. */
  settled(): Promise<void> {
    const { isBusy } = this;
    return new Promise((resolve) =>
      effect(function () {
        if (isBusy.value) return;
        resolve();
        this.dispose();
      }),
    );
  }

  /** Drops the job that hasn't begun yet, or the next try of one that has failed. */
  dropWaitingJob(): void {
    clearTimeout(this.#timer);
    this.#waiting.peek()?.end();
    this.#waiting.value = undefined;
    this.#service.startDueJobs();
  }

  /** Gives up on a job that we couldn't run. */
  stopRetrying(): void {
    if (this.#failure.peek() && !this.isBusy.peek()) void this.request(undefined);
  }

  /** Stops all jobs at once, and forgets the last result. */
  clear(): void {
    batch(() => {
      void this.request(undefined);
      this.#last.value = undefined;
      this.#abort();
    });
  }

  /** Tries the wanted job again, if we couldn't run it. */
  retry(): void {
    const job = this.#wanted.peek();
    if (job && this.#failure.peek() && !this.isBusy.peek()) this.#tryAgain(job, () => {});
  }

  /** Starts the waiting job if its pause is over, and the one before it is gone. */
  startIfDue(): void {
    const attempt = this.#waiting.peek();
    if (!attempt || !this.#isDue || this.#active.peek()) return;
    // The last job may have left something behind, such as a shell.
    this.#lastTicket?.abort();
    this.#lastTicket = attempt.ticket;
    this.#waiting.value = undefined;
    this.#active.value = attempt;
    void this.#run(attempt);
  }

  #tryAgain(job: Job<Result>, end: () => void): void {
    this.#enqueue(job, Object.assign(new Ticket(), { isRetry: true }), end, 0);
  }

  #enqueue(job: Job<Result>, ticket: Ticket, end: () => void, pauseMs: number): void {
    clearTimeout(this.#timer);
    this.#isDue = false;
    this.#waiting.value = { job, ticket, end };
    const becomeDue = (): void => {
      this.#isDue = true;
      this.#abortAfter(job.graceMs ?? GRACE_MS);
      this.#advance();
    };
    if (pauseMs > 0) this.#timer = setTimeout(() => batch(becomeDue), pauseMs);
    else becomeDue();
  }

  #abortAfter(graceMs: number): void {
    const active = this.#active.peek();
    const ms = Math.min(graceMs, active?.job.graceMs ?? GRACE_MS);
    if (active && ms === 0) this.#abort();
    else if (active) this.#graceTimer ??= setTimeout(() => batch(() => this.#abort()), ms);
  }

  #abort(): void {
    this.#lastTicket?.abort();
    this.#release();
  }

  #release(): void {
    clearTimeout(this.#graceTimer);
    this.#graceTimer = undefined;
    this.#active.value = undefined;
    this.#advance();
  }

  #advance(): void {
    if (this.priority === 'picture') this.startIfDue();
    this.#service.startDueJobs();
  }

  async #run(attempt: Attempt<Result>): Promise<void> {
    const { job, ticket, end } = attempt;
    const ending = await job.run(ticket).then(
      (result) => ({ result }),
      (thrown: unknown) => ({ failure: failureOf(thrown) }),
    );
    batch(() => {
      if (this.#active.peek() === attempt) this.#release();
      if (ticket.isStale || ticket.signal.aborted) return end();
      if ('failure' in ending && !ticket.isRetry) return this.#tryAgain(job, end);
      const failure = 'failure' in ending ? ending.failure : undefined;
      this.#failure.value = failure;
      if ('result' in ending) this.#last.value = { ...attempt, ...ending };
      if (failure?.reason === 'unexpected') console.warn(failure.detail);
      if (isNetworkDown(failure))
        void waitForNextTry().then(() => ticket === this.#lastTicket && this.retry());
      end();
    });
  }
}

/** Whether a download failed for a reason that passes. A 404 doesn't. */
const isNetworkDown = (failure: SandboxFailure | undefined): boolean =>
  failure?.reason === 'download' && (failure.status ?? 500) >= 500;

export class RunService {
  readonly #slots = signal<readonly RunSlot<unknown>[]>([]);

  /** Why we couldn't run one of the jobs that the page wants. */
  readonly failure: ReadonlySignal<SandboxFailure | undefined> = computed(() =>
    this.#slots.value.map((slot) => slot.failure.value).find(Boolean),
  );

  /** Adds a slot for `request`. Jobs of the same priority start in the order of their slots. */
  createSlot<Result>(priority: Priority): RunSlot<Result> {
    const slot = new RunSlot<Result>(this, priority);
    this.#slots.value = [...this.#slots.peek(), slot as RunSlot<unknown>];
    return slot;
  }

  /** Adds a slot that always has the job that `readJob` returns. It returns false while no job is needed. */
  want<Result>(
    priority: Priority,
    readJob: () => (Job<Result> & { readonly key: string }) | false | undefined,
  ): RunSlot<Result> {
    const slot = this.createSlot<Result>(priority);
    effect(() => {
      const job = readJob() || undefined;
      untracked(() => void slot.request(job));
    });
    return slot;
  }

  /** Tries all jobs again that we couldn't run. */
  retry(): void {
    for (const slot of this.#slots.peek()) slot.retry();
  }

  /** Starts the next job that has waited its turn. The microtask lets one change update all slots first. */
  startDueJobs(): void {
    queueMicrotask(() => {
      const rankOf = ({ priority }: RunSlot<unknown>): number => PRIORITIES.indexOf(priority);
      const slots = this.#slots.peek().toSorted((a, b) => rankOf(a) - rankOf(b));
      for (const slot of slots) {
        const goesFirst = (other: RunSlot<unknown>): boolean =>
          rankOf(other) < rankOf(slot) ? other.isBusy.peek() : other.running.peek() !== undefined;
        if (!slots.some(goesFirst)) slot.startIfDue();
      }
    });
  }
}
