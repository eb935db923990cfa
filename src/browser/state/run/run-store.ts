/**
 * Has the runner start programs, and holds the run that the page shows. PageStore adds the terminal's commands to this.
 *
 * A run starts as `latest`. When its program has ended and has created a cluster, it also becomes `run`, which the
 * picture draws and the terminal talks to. So after a syntax error, `latest` has the error and `run` is unchanged.
 * A program with checkpoints becomes `run` at the first one, while it's still pending.
 */
import { batch, computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import type { RunMessage, RunningProgram, TraceAnswer, TraceQuestion } from '../../../runtime/protocol.ts';
import type { LiveRun, Replay } from './live-run.ts';
import { wasNotRun } from './outcome.ts';
import { isWorthShowing, type ProgramSource, ProgramState } from './program-state.ts';
import { APPROVED, firstError, type Moment, type PageRun, type RunRequest } from './run.ts';
import { RunService, type RunSlot } from './run-service.ts';
import type { Runner } from './runner.ts';
import type { Runtimes } from './runtimes.ts';

/** Which run the page shows: the reader's ("Edited") or the book's ("Original"). */
export type ComparisonSide = 'yours' | 'without';

export class RunStore {
  readonly runtimes: Runtimes;
  readonly runner: Runner;
  /** Decides when the page's runs start, including those that the store never shows. */
  readonly service = new RunService();
  protected readonly latestLive = signal<LiveRun | undefined>(undefined);
  protected readonly shownLive = signal<LiveRun | undefined>(undefined);
  protected runsStarted = 0;
  protected readonly withoutLive = signal<LiveRun | undefined>(undefined);
  readonly #programs = new Map<string | undefined, ProgramState>();

  /** The run that started last. It may be pending, or have failed before it created a cluster. */
  readonly latest: ReadonlySignal<PageRun | undefined> = computed(() => this.latestLive.value?.state.value);
  /** The run on the screen. Undefined while the page still shows what the build drew. */
  readonly run: ReadonlySignal<PageRun | undefined> = computed(() => this.shownLive.value?.state.value);
  /** Whether `run` is from an earlier version of its program's files, and no newer run is on its way. */
  readonly isRunOutdated: ReadonlySignal<boolean> = computed(() => {
    const { key, code } = this.run.value?.cell ?? {};
    return !!this.#programs.get(key)?.isOutdated(code);
  });
  readonly isPending: ReadonlySignal<boolean> = computed(() => this.latest.value?.status === 'pending');
  /** The same program without the reader's change, once `compare` has run it. */
  readonly without: ReadonlySignal<PageRun | undefined> = computed(() =>
    this.withoutLive.value?.state.peek(),
  );
  readonly side = signal<ComparisonSide>('yours');
  /** The earlier moment that the reader has moved to, or undefined at the end of the run. */
  readonly moment = signal<Moment | undefined>(undefined);

  constructor(runtimes: Runtimes) {
    this.runtimes = runtimes;
    this.runner = runtimes.runner;
  }

  /** Creates the state of a program. From now on, the store tells it about each run that has its key. */
  addProgram(source: ProgramSource): ProgramState {
    const program = new ProgramState(source);
    this.#programs.set(source.key, program);
    // The terminal can restore a copy's cluster before that copy's picture has loaded.
    const shown = this.shownLive.peek()?.state;
    if (shown?.peek().cell?.key === source.key) program.noteShown(shown);
    return program;
  }

  /** Returns the run that the terminal and the map use, if it's this program's. */
  runOf({ source }: ProgramState): PageRun | undefined {
    return this.run.value?.cell?.key === source.key ? this.run.value : undefined;
  }

  /** Whether any program has started a run on this visit. */
  get hasStarted(): boolean {
    return this.latestLive.peek() !== undefined;
  }

  /** Whether the page's latest run is this program's. */
  isLatest({ source }: ProgramState): boolean {
    return this.latest.peek()?.cell?.key === source.key;
  }

  /** Adds a slot for jobs that call `start`. It gives up on a failed job once another run has taken its place. */
  createSlot(): RunSlot<void> {
    const slot = this.service.createSlot<void>('picture');
    this.latest.subscribe((run) => {
      // Keep retrying while the page or the terminal starts its own run, because that may fail offline, too.
      const isUnproven = run?.status === 'pending' && (run.purpose === 'page' || run.purpose === 'terminal');
      if (!isUnproven && !wasNotRun(run)) slot.stopRetrying();
    });
    // A run that fills in its picture can take seconds, so don't let a moving control wait for it.
    effect(() => {
      const { status, purpose } = this.run.value ?? {};
      if (status === 'pending' && (purpose === 'control' || purpose === 'copy') && slot.hasNext)
        queueMicrotask(() => this.stopFillingIn());
    });
    return slot;
  }

  /** Stops a run that's still streaming results. Its partial picture stays. */
  stopFillingIn(): void {
    if (this.run.peek()?.status === 'pending') this.shownLive.peek()?.kill();
  }

  /** Runs a program in place of the last one. Resolves when it has ended, and never rejects. */
  start(request: RunRequest): Promise<PageRun> {
    const { from = 0, cell, runtime, isTemporary } = request;
    // End the old program first, because its servers would block the ports.
    if (runtime || isTemporary) this.end();
    const commands = [...(this.run.peek()?.typed ?? [])];
    const fork =
      cell?.original && from > 0 ? { original: cell.original, position: from, commands } : undefined;
    return this.launch(request, { fork });
  }

  /**
   * Starts a run, and shows it once it has a cluster.
   * @param keepsMoment leaves `moment` unchanged, for a run that repeats the one on the screen
   */
  protected async launch(request: RunRequest, replay: Replay, keepsMoment = false): Promise<PageRun> {
    if (this.latestLive.peek() !== this.shownLive.peek() || this.isPending.peek())
      this.latestLive.peek()?.kill();
    // The old cluster stays alive until there's a new one, because the program may never get that far. Look it up
    // each time, because a closure that held it would keep all earlier runs in memory.
    const onMessage = (message: RunMessage): void => {
      const hasCluster = message.type === 'trace' && message.reset;
      if (hasCluster && request.purpose !== 'typing' && this.shownLive.peek() !== live)
        this.shownLive.peek()?.kill();
    };
    this.runsStarted++;
    const live: LiveRun = this.runner.start({ ...request, onMessage }, replay);
    const program = this.#programs.get(request.cell?.key);
    // Subscribing shows the run in the same update in which it stops being pending.
    const unsubscribe = live.state.subscribe((run) => {
      if (this.latestLive.peek() === live && this.shownLive.peek() !== live && isWorthShowing(run)) {
        this.shownLive.peek()?.kill();
        this.shownLive.value = live;
        this.withoutLive.value = undefined;
        this.side.value = 'yours';
        if (!keepsMoment) this.moment.value = undefined;
        program?.noteShown(live.state);
      }
      if (run.status !== 'pending') program?.noteEnd(run);
    });
    batch(() => {
      this.latestLive.value = live;
      program?.noteStart(live.state.peek());
    });
    const run = await live.ended;
    unsubscribe();
    // Leave "Original" even if the run isn't shown, so that the picture reports its error.
    if (this.latestLive.peek() === live && this.shownLive.peek() !== live) this.side.value = 'yours';
    // Kill a run that isn't shown, unless it has a cluster and an error. The reader can then still inspect
    // the calls of their half-typed plugin or hook.
    if (this.shownLive.peek() !== live && (run.clusters === 0 || !firstError(run))) live.kill();
    return run;
  }

  /**
   * Returns the handle to the program of the run with this ID, or undefined if newer runs have replaced it.
   */
  realmOf(id: number | undefined): RunningProgram | undefined {
    return [this.latestLive.peek(), this.shownLive.peek()].find((live) => live?.state.peek().id === id)
      ?.realm;
  }

  /** Kills the running programs, to free their ports or to switch runtimes. The picture stays. */
  end(): void {
    this.latestLive.peek()?.kill();
    this.shownLive.peek()?.kill();
  }

  protected async waitForRun(): Promise<void> {
    while (this.isPending.peek()) await this.latestLive.peek()?.ended;
  }

  /**
   * Repeats the run up to a moment, and drops what came after it. False if the run doesn't get there again.
   * Without a `time`, the run keeps its title, and the page keeps its moment.
   */
  async fork({ position, time }: { readonly position: number; readonly time?: string }): Promise<boolean> {
    const live = this.shownLive.peek();
    if (!live) return false;
    const {
      program,
      title,
      titleBeforeFork = title,
      isClusterTitle,
      cell,
      clusters,
      programEvents,
      timeoutMs,
      runtime,
      isTemporary,
    } = live.state.peek();
    const request: RunRequest = {
      program,
      purpose: 'terminal',
      origin: APPROVED,
      title: time ? `${titleBeforeFork}, changed at ${time}` : title,
      titleBeforeFork,
      isClusterTitle,
      cell: cell && { key: cell.key, code: cell.code },
      timeoutMs,
      runtime,
      isTemporary,
    };
    const replay = {
      fork: live.replay.fork,
      stretches: live.segmentsUpTo(position),
      clusters,
      programEvents,
    };
    return (await this.launch(request, replay, !time)).status === 'done';
  }

  /** If the run's WebContainer is gone, this repeats the run and its commands in the sandbox, and resolves with true. */
  protected async recover(position: number): Promise<boolean> {
    const live = this.shownLive.peek();
    const { container, ranIn, status } = live?.state.peek() ?? {};
    if (!live || !container || ranIn === 'sandbox' || status !== 'done') return false;
    const isAlive = await live.realm.ask({ from: 0, to: 0 });
    return !isAlive && !live.isKilled && !live.realm.isOutOfTime && this.fork({ position });
  }

  /** Fetches the next batch of events. A long run only sends its first events automatically. */
  async loadMore(): Promise<void> {
    await this.shownLive.peek()?.loadMore();
  }

  /** Asks the run for a part of its trace, or for the bytes of a connection. */
  async ask(question: TraceQuestion): Promise<TraceAnswer | undefined> {
    const answer = await this.shownLive.peek()?.realm.ask(question);
    return !answer && (await this.recover(this.run.peek()?.events.length ?? 0)) ? this.ask(question) : answer;
  }

  /** Runs the program on the screen without the reader's change, and puts the result into `without`. */
  async compare(): Promise<PageRun | undefined> {
    const live = this.shownLive.peek();
    const { cell, runtime, origin = APPROVED } = live?.state.peek() ?? {};
    if (!cell?.original) return undefined;
    const without = await this.runner.runLive({
      program: cell.original,
      purpose: 'reference',
      origin,
      runtime,
    });
    if (this.shownLive.peek() !== live || without.isKilled) return undefined;
    this.withoutLive.value = without;
    return without.state.peek();
  }
}
