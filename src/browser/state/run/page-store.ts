/**
 * The store: the page's last run. Input calls its actions, and views draw from its signals.
 *
 * A run starts as `latest`. When its program has ended and has created a cluster, it also becomes `run`, which the
 * picture draws and the terminal talks to. So after a syntax error, `latest` has the error and `run` is unchanged.
 * A program with checkpoints becomes `run` at the first one, while it's still pending.
 */
import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import type { Completions } from '#engine';
import { hasUnreadableFile, isHalfTyped } from '../../../explain/questions/half-typed.ts';
import {
  BOOK_RUN_TIMEOUT_MS,
  type CommandResult,
  exitCodes,
  type Pace,
  type RunningProgram,
  type TraceAnswer,
  type TraceQuestion,
} from '../../../runtime/protocol.ts';
import { type BookRun, BookRunCache } from './book-run.ts';
import { LiveRun, type Replay, type RunCommand } from './live-run.ts';
import { firstError, type Moment, type PageRun, type RunRequest } from './run.ts';
import type { Runtimes } from './runtimes.ts';
import type { ClusterStorage } from './saved-cluster.ts';

/** Which run the page shows: the reader's ("Edited") or the book's ("Original"). */
export type ComparisonSide = 'yours' | 'without';

const NEW_CLUSTER = "import { Cluster } from '#engine';\n\nconst cluster = new Cluster();\n";

/** Where a page's terminal and map get a cluster. */
export interface ClusterSource {
  /** The run that `open` starts. */
  firstRun(): RunRequest | Promise<RunRequest>;
  /**
   * Whether `open` should replace this run with `firstRun`, because the picture now shows a different run.
   */
  isOutdated?(run: PageRun): boolean;
}

const EMPTY_CLUSTER: ClusterSource = {
  firstRun: () => ({
    program: { files: { 'cluster.ts': NEW_CLUSTER }, entry: 'cluster.ts' },
    trigger: 'terminal',
    title: 'a new cluster',
    isClusterTitle: true,
    timeoutMs: BOOK_RUN_TIMEOUT_MS,
  }),
};

export class PageStore {
  readonly runtimes: Runtimes;
  readonly #storage: ClusterStorage | undefined;
  readonly #bookRuns = new BookRunCache();
  readonly #latest = signal<LiveRun | undefined>(undefined);
  readonly #shown = signal<LiveRun | undefined>(undefined);
  readonly #without = signal<BookRun | undefined>(undefined);
  readonly #answer = signal<CommandResult | undefined>(undefined);
  #source = EMPTY_CLUSTER;
  #runsStarted = 0;
  #opening: Promise<void> | undefined;

  /** The run that started last. It may be pending, or have failed before it created a cluster. */
  readonly latest: ReadonlySignal<PageRun | undefined> = computed(() => this.#latest.value?.state.value);
  /** The run on the screen. Undefined while the page still shows what the build drew. */
  readonly run: ReadonlySignal<PageRun | undefined> = computed(() => this.#shown.value?.state.value);
  readonly isPending: ReadonlySignal<boolean> = computed(() => this.latest.value?.status === 'pending');
  /** The same program without the reader's change, once `compare` has run it. */
  readonly without: ReadonlySignal<BookRun | undefined> = this.#without;
  /** The result of the last terminal command. */
  readonly answer: ReadonlySignal<CommandResult | undefined> = this.#answer;
  readonly side = signal<ComparisonSide>('yours');
  /** The earlier moment that the reader has moved to, or undefined at the end of the run. */
  readonly moment = signal<Moment | undefined>(undefined);
  /** Whether the map of the whole cluster is open, covering the step's picture. */
  readonly isMapOpen = signal(false);
  /** Whether restoring the cluster after a reload failed. The terminal reports that, and resets this flag. */
  readonly hasLostCluster = signal(false);

  /** The YAML files of the card that ran last, or of the step's card. The terminal offers them. */
  readonly cardFiles = signal<Readonly<Record<string, string>>>({});

  /** @param storage saves the terminal's cluster across reloads */
  constructor(runtimes: Runtimes, storage?: ClusterStorage) {
    this.runtimes = runtimes;
    this.#storage = storage;
    runtimes.rememberTypes(NEW_CLUSTER, '');
  }

  /** Sets where `open` gets the page's cluster. The default is an empty cluster. */
  setClusterSource(source: ClusterSource): void {
    this.#source = source;
  }

  /** Runs a program in place of the last one. Resolves when it has ended, and never rejects. */
  start(request: RunRequest): Promise<PageRun> {
    const { from = 0, cell, runtime } = request;
    // End the old program first, because its servers would block the ports.
    if (runtime) this.end();
    this.#storage?.write(undefined);
    const commands = [...(this.run.peek()?.typed ?? [])];
    const fork =
      cell?.original && from > 0 ? { original: cell.original, position: from, commands } : undefined;
    return this.#launch(request, { fork });
  }

  /**
   * Starts a run, and shows it once it has a cluster.
   * @param keepsMoment leaves `moment` unchanged, for a run that repeats the one on the screen
   */
  async #launch(request: RunRequest, replay: Replay, keepsMoment = false): Promise<PageRun> {
    const before = this.#shown.peek();
    if (this.#latest.peek() !== before || this.isPending.peek()) this.#latest.peek()?.kill();
    const isReplay = replay.fork !== undefined || replay.stretches !== undefined;
    const runtime = (!isReplay && (request.runtime ?? request.container)) || this.runtimes.sandbox;
    // The old cluster stays alive until there's a new one, because the program may never get that far.
    const onCluster = (): void => {
      if (request.trigger !== 'typing') before?.kill();
    };
    const live = new LiveRun(++this.#runsStarted, request, runtime, replay, onCluster);
    // Subscribing shows the run in the same update in which it stops being pending.
    const unsubscribe = live.state.subscribe(({ status, clusters, outputs, events }) => {
      if (clusters === 0 || this.#latest.peek() !== live || this.#shown.peek() === live) return;
      const isCutShort = status === 'failed' || status === 'stopped';
      const mayKeepLastRun = request.trigger === 'typing' && !hasUnreadableFile(events);
      if (mayKeepLastRun && (isCutShort || isHalfTyped(outputs, events))) return;
      before?.kill();
      this.#shown.value = live;
      this.#without.value = undefined;
      this.side.value = 'yours';
      if (!keepsMoment) this.moment.value = undefined;
    });
    this.#latest.value = live;
    const run = await live.ended;
    unsubscribe();
    // Kill a run that isn't shown, unless it has a cluster and an error. The reader can then still inspect
    // the calls of their half-typed plugin or hook.
    if (this.#shown.peek() !== live && (run.clusters === 0 || !firstError(run))) live.kill();
    return run;
  }

  /**
   * Returns the handle to the program of the run with this ID, or undefined if newer runs have replaced it.
   */
  realmOf(id: number | undefined): RunningProgram | undefined {
    return [this.#latest.peek(), this.#shown.peek()].find((live) => live?.state.peek().id === id)?.realm;
  }

  /** Stops the program that's running, or else the command. */
  stop(): void {
    (this.isPending.peek() ? this.#latest : this.#shown).peek()?.kill();
  }

  /** Kills the running programs, to free their ports or to switch runtimes. The picture stays. */
  end(): void {
    this.#latest.peek()?.kill();
    this.#shown.peek()?.kill();
  }

  /** Whether there's a saved cluster, such as from before a reload, that `open` could restore. */
  get hasSavedCluster(): boolean {
    return this.#storage?.read() !== undefined;
  }

  /** Makes sure that there's a cluster: the current one, the one from before a reload, or the page's first run. */
  async open(): Promise<void> {
    await this.#settled();
    const shown = this.#shown.peek();
    if (shown && !this.moment.peek() && this.#source.isOutdated?.(shown.state.peek()))
      this.#storage?.write(undefined);
    else if (shown?.isKilled === false) return;
    this.#opening ??= this.#openFirstRun().finally(() => {
      this.#opening = undefined;
    });
    await this.#opening;
    await this.#settled();
  }

  async #settled(): Promise<void> {
    while (this.isPending.peek()) await this.#latest.peek()?.ended;
  }

  async #openFirstRun(): Promise<void> {
    const saved = this.moment.peek() ? undefined : this.#storage?.read();
    if (saved) {
      const { stretches, clusters, programEvents, leftAt, ...request } = saved;
      const { id, status } = await this.#launch(
        { ...request, trigger: 'terminal' },
        { stretches, clusters, programEvents },
      );
      const live = this.#latest.peek();
      if (live?.state.peek().id !== id) return;
      live.caughtUpAt = leftAt;
      if (status === 'done') return;
      this.#storage?.write(undefined);
      this.hasLostCluster.value = true;
    }
    const started = this.#runsStarted;
    const request = await this.#source.firstRun();
    if (started === this.#runsStarted) await this.#launch(request, {}, !this.#shown.peek());
  }

  /** Runs a command at the moment on the screen. A command that changes the past forks the run there first. */
  async command(request: RunCommand, pace?: Pace): Promise<CommandResult> {
    await this.open();
    const position = this.run.peek()?.events.length ?? 0;
    const result = (await this.#commandInPast(request, pace)) ?? (await this.#commandNow(request, pace));
    if (result.exitCode !== exitCodes.ok && (await this.#recover(position)))
      return this.command(request, pace);
    this.#answer.value = result;
    return result;
  }

  /** If the run's WebContainer is gone, this repeats the run and its commands in the sandbox, and resolves with true. */
  async #recover(position: number): Promise<boolean> {
    const live = this.#shown.peek();
    const { container, ranIn, status } = live?.state.peek() ?? {};
    if (!live || !container || ranIn === 'sandbox' || status !== 'done') return false;
    const isAlive = await live.realm.ask({ from: 0, to: 0 });
    return !isAlive && !live.isKilled && !live.realm.isOutOfTime && this.fork({ position });
  }

  /**
   * Runs a command at an earlier moment, or on the book's unedited run. Returns undefined if the caller
   * should run it at the end of the current run instead, as after a fork.
   */
  async #commandInPast(request: RunCommand, pace?: Pace): Promise<CommandResult | undefined> {
    if (request.kind !== 'kubectl') return undefined;
    const moment = this.moment.peek();
    const without = this.side.peek() === 'without' ? this.#without.peek() : undefined;
    if (without) {
      const at = moment?.position ?? without.events.length;
      const result = await without.realm.command({ ...request, at }, pace);
      if (!result.forks) return result;
      return refusal('This run is only for comparing. Press “Edited” to change the cluster.');
    }
    const live = this.#shown.peek();
    if (!moment || !live) return undefined;
    const result = await live.realm.command({ ...request, at: moment.position }, pace);
    const { kind } = live.state.peek().runtime ?? this.runtimes.sandbox;
    if (!result.forks || kind !== 'sandbox') return result;
    if (await this.fork(moment)) return undefined;
    return refusal("This run can't go back to that moment. Run its program again.");
  }

  async #commandNow(request: RunCommand, pace?: Pace): Promise<CommandResult> {
    const live = this.#shown.peek();
    if (!live)
      return refusal(firstError(this.latest.peek())?.message ?? "The program didn't create a cluster.");
    batch(() => {
      this.side.value = 'yours';
      this.moment.value = undefined;
    });
    await live.catchUp();
    const result = await live.command(request, pace);
    const { title, titleBeforeFork, isClusterTitle } = live.state.peek();
    const { program, cell, clusters, programEvents, stretches, typed, events, runtime, timeoutMs } =
      live.state.peek();
    if (!runtime && this.#latest.peek() === live)
      this.#storage?.write({
        program,
        title,
        titleBeforeFork,
        isClusterTitle,
        cell: cell && { key: cell.key, code: cell.code },
        timeoutMs,
        clusters,
        programEvents,
        stretches: [...stretches, { commands: typed, position: events.length }],
        leftAt: Date.now(),
      });
    return result;
  }

  /**
   * Repeats the run up to a moment, and drops what came after it. False if the run doesn't get there again.
   * Without a `time`, the run keeps its title, and the page keeps its moment.
   */
  async fork({ position, time }: { readonly position: number; readonly time?: string }): Promise<boolean> {
    const live = this.#shown.peek();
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
    } = live.state.peek();
    const request: RunRequest = {
      program,
      trigger: 'terminal',
      title: time ? `${titleBeforeFork}, changed at ${time}` : title,
      titleBeforeFork,
      isClusterTitle,
      cell: cell && { key: cell.key, code: cell.code },
      timeoutMs,
      runtime,
    };
    const replay = {
      fork: live.replay.fork,
      stretches: live.segmentsUpTo(position),
      clusters,
      programEvents,
    };
    return (await this.#launch(request, replay, !time)).status === 'done';
  }

  /** Lets the cluster's clock catch up with the reader's, unless they're looking at an earlier moment. */
  async passTime(): Promise<void> {
    if (!this.moment.peek() && !this.isPending.peek()) await this.#shown.peek()?.catchUp();
  }

  /** Returns the tab completions for a command line. */
  async complete(line: string, files: readonly string[]): Promise<Completions | undefined> {
    await this.open();
    return this.#shown.peek()?.realm.complete(line, files);
  }

  /** Fetches the next batch of events. A long run only sends its first events automatically. */
  async loadMore(): Promise<void> {
    await this.#shown.peek()?.loadMore();
  }

  /** Asks the run for a part of its trace, or for the bytes of a connection. */
  async ask(question: TraceQuestion): Promise<TraceAnswer | undefined> {
    const answer = await this.#shown.peek()?.realm.ask(question);
    return !answer && (await this.#recover(this.run.peek()?.events.length ?? 0))
      ? this.ask(question)
      : answer;
  }

  /** Runs the program on the screen without the reader's change, and puts the result into `without`. */
  async compare(): Promise<BookRun | undefined> {
    const live = this.#shown.peek();
    const { cell, runtime = this.runtimes.sandbox } = live?.state.peek() ?? {};
    const without = cell?.original && (await this.#bookRuns.getOrRun(cell.original, runtime));
    if (this.#shown.peek() !== live) return undefined;
    this.#without.value = without;
    return without;
  }
}

const refusal = (message: string): CommandResult => ({
  stdout: '',
  stderr: `${message}\n`,
  exitCode: exitCodes.failed,
});
