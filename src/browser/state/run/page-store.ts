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
import { type BookRun, BookRuns } from './book-run.ts';
import type { ClusterShelf } from './left-cluster.ts';
import { type Command, LiveRun, type Replay } from './live-run.ts';
import { firstError, type Moment, type PageRun, type RunRequest } from './run.ts';
import type { Runtimes } from './runtimes.ts';

/** "With your change" or "Without it". */
export type Side = 'yours' | 'without';

const NEW_CLUSTER = "import { Cluster } from '#engine';\n\nconst cluster = new Cluster();\n";

/** Where a page's terminal and map get a cluster. */
export interface ClusterSource {
  /** The run that `open` starts. */
  firstRun(): RunRequest | Promise<RunRequest>;
  /** Whether `open` should replace this run with `firstRun`, because the picture has moved on. */
  isLeftBehind?(run: PageRun): boolean;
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
  readonly #shelf: ClusterShelf | undefined;
  readonly #bookRuns = new BookRuns();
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
  /** What the last command answered. */
  readonly answer: ReadonlySignal<CommandResult | undefined> = this.#answer;
  readonly side = signal<Side>('yours');
  /** Undefined at the end of the run, where commands change the cluster. */
  readonly moment = signal<Moment | undefined>(undefined);
  /** The full map covers the step's picture. */
  readonly isMapOpen = signal(false);
  /** The cluster from before a reload couldn't be brought back. The terminal says so, and resets this. */
  readonly hasLostCluster = signal(false);

  /** The YAML files of the card that ran last, or of the step's card. The terminal offers them. */
  readonly cardFiles = signal<Readonly<Record<string, string>>>({});

  /** @param shelf keeps the terminal's cluster over a reload */
  constructor(runtimes: Runtimes, shelf?: ClusterShelf) {
    this.runtimes = runtimes;
    this.#shelf = shelf;
    runtimes.rememberTypes(NEW_CLUSTER, '');
  }

  /** A page that has a cluster of its own calls this once. */
  startWith(source: ClusterSource): void {
    this.#source = source;
  }

  /** Runs a program in place of the last one. Resolves when it has ended, and never rejects. */
  start(request: RunRequest): Promise<PageRun> {
    const { from = 0, cell, runtime } = request;
    // The old program's servers would hold on to the ports.
    if (runtime) this.end();
    this.#shelf?.write(undefined);
    const commands = [...(this.run.peek()?.typed ?? [])];
    const fork =
      cell?.original && from > 0 ? { original: cell.original, position: from, commands } : undefined;
    return this.#launch(request, { fork });
  }

  /** @param keepsMoment keeps the moment on the screen, because the page already shows this run */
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
    // A half-typed rule isn't drawn, but its calls can be opened until the next run.
    if (this.#shown.peek() !== live && (run.clusters === 0 || !firstError(run))) live.kill();
    return run;
  }

  /** The realm of the run with this ID, unless other runs have replaced it. */
  realmOf(id: number | undefined): RunningProgram | undefined {
    return [this.#latest.peek(), this.#shown.peek()].find((live) => live?.state.peek().id === id)?.realm;
  }

  /** Stops the program that's running, or else the command. */
  stop(): void {
    (this.isPending.peek() ? this.#latest : this.#shown).peek()?.kill();
  }

  /** Ends every realm, to free its ports or to change the runtime. The picture stays. */
  end(): void {
    this.#latest.peek()?.kill();
    this.#shown.peek()?.kill();
  }

  /** The terminal had a cluster before the page was reloaded, and `open` would bring it back. */
  get hasLeftCluster(): boolean {
    return this.#shelf?.read() !== undefined;
  }

  /** Makes sure that there's a cluster: the current one, the one from before a reload, or the page's first run. */
  async open(): Promise<void> {
    await this.#settled();
    const shown = this.#shown.peek();
    if (shown && !this.moment.peek() && this.#source.isLeftBehind?.(shown.state.peek()))
      this.#shelf?.write(undefined);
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
    const left = this.moment.peek() ? undefined : this.#shelf?.read();
    if (left) {
      const { stretches, clusters, programEvents, leftAt, ...request } = left;
      const { id, status } = await this.#launch(
        { ...request, trigger: 'terminal' },
        { stretches, clusters, programEvents },
      );
      const live = this.#latest.peek();
      if (live?.state.peek().id !== id) return;
      live.caughtUpAt = leftAt;
      if (status === 'done') return;
      this.#shelf?.write(undefined);
      this.hasLostCluster.value = true;
    }
    const started = this.#runsStarted;
    const request = await this.#source.firstRun();
    if (started === this.#runsStarted) await this.#launch(request, {}, !this.#shown.peek());
  }

  /** Runs a command at the moment on the screen. A command that changes the past forks the run there first. */
  async command(request: Command, pace?: Pace): Promise<CommandResult> {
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

  /** Undefined if the command belongs at the end of the run. */
  async #commandInPast(request: Command, pace?: Pace): Promise<CommandResult | undefined> {
    if (request.kind !== 'kubectl') return undefined;
    const moment = this.moment.peek();
    const without = this.side.peek() === 'without' ? this.#without.peek() : undefined;
    if (without) {
      const at = moment?.position ?? without.events.length;
      const result = await without.realm.command({ ...request, at }, pace);
      if (!result.forks) return result;
      return refusal('This run is only for comparing. Press “With your change” to change the cluster.');
    }
    const live = this.#shown.peek();
    if (!moment || !live) return undefined;
    const result = await live.realm.command({ ...request, at: moment.position }, pace);
    const { kind } = live.state.peek().runtime ?? this.runtimes.sandbox;
    if (!result.forks || kind !== 'sandbox') return result;
    if (await this.fork(moment)) return undefined;
    return refusal("This run can't go back to that moment. Run its program again.");
  }

  async #commandNow(request: Command, pace?: Pace): Promise<CommandResult> {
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
      this.#shelf?.write({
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
      stretches: live.stretchesUpTo(position),
      clusters,
      programEvents,
    };
    return (await this.#launch(request, replay, !time)).status === 'done';
  }

  /** Lets the cluster's clock catch up with the reader's, unless they're looking at an earlier moment. */
  async passTime(): Promise<void> {
    if (!this.moment.peek() && !this.isPending.peek()) await this.#shown.peek()?.catchUp();
  }

  /** The ways in which a command line could go on. */
  async complete(line: string, files: readonly string[]): Promise<Completions | undefined> {
    await this.open();
    return this.#shown.peek()?.realm.complete(line, files);
  }

  /** A long run only sends its first events. This gets the next ones. */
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
    const without = cell?.original && (await this.#bookRuns.of(cell.original, runtime));
    if (this.#shown.peek() !== live) return undefined;
    this.#without.value = without;
    return without;
  }
}

const refusal = (words: string): CommandResult => ({
  stdout: '',
  stderr: `${words}\n`,
  exitCode: exitCodes.failed,
});
