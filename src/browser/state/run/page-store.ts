/**
 * The page's store. Input calls its actions, and views draw from its signals. RunStore has the runs, and this
 * file sends each terminal command to its cluster, at the moment that terminal-start.ts chooses.
 */
import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import type { Completions, Micros } from '#engine';
import { failureMessage, failureOf } from '../../../runtime/failure.ts';
import { type CommandResult, exitCodes, type Pace, type RunningProgram } from '../../../runtime/protocol.ts';
import type { LiveRun, RunCommand } from './live-run.ts';
import { throwIfNotRun, wasNotRun } from './outcome.ts';
import { PastClusters, type PastMoment } from './past-clusters.ts';
import { APPROVED, firstError, type PageRun, type PictureMoment, type RunRequest } from './run.ts';
import { RunStore } from './run-store.ts';
import type { Runtimes } from './runtimes.ts';
import type { ClusterStorage, SavedCluster } from './saved-cluster.ts';
import { chooseTerminalStart, type TerminalStart } from './terminal-start.ts';

const NEW_CLUSTER = "import { Cluster } from '#engine';\n\nconst cluster = new Cluster();\n";

/** Where a page's terminal and map get a cluster. */
export interface ClusterSource {
  /** The run that `open` starts. */
  firstRun(): RunRequest | Promise<RunRequest>;
  /**
   * Whether `open` should replace this run with `firstRun`, because the picture now shows a different run.
   */
  isOutdated?(run: PageRun): boolean;
  /** Whether `open` may restore this cluster from before a reload. By default, it may. */
  canRestore?(saved: SavedCluster): Promise<boolean>;
  /** Resolves to the cluster's time that the verdict on this run describes, or to undefined if it gets none. */
  waitForVerdict?(run: PageRun): Promise<Micros | undefined>;
}

const EMPTY_CLUSTER: ClusterSource = {
  firstRun: () => ({
    program: { files: { 'cluster.ts': NEW_CLUSTER }, entry: 'cluster.ts' },
    purpose: 'terminal',
    origin: APPROVED,
    title: 'a new cluster',
    isClusterTitle: true,
  }),
};

export class PageStore extends RunStore {
  readonly #storage: ClusterStorage | undefined;
  readonly #past: PastClusters;
  readonly #hasJumpedToEnd = signal(false);
  readonly #hasMovedPicture = signal(false);
  readonly #isClusterChanged = signal(false);
  /** The shell variables that were set at an earlier moment, where no cluster remembers them. */
  #pastVariables: CommandResult['env'];
  readonly #answer = signal<CommandResult | undefined>(undefined);
  #source = EMPTY_CLUSTER;
  #opening: Promise<void> | undefined;
  /** How many runs have started that the terminal didn't ask for. */
  #restarts = 0;

  /** The result of the last terminal command. */
  readonly answer: ReadonlySignal<CommandResult | undefined> = this.#answer;
  /** Whether the map of the whole cluster is open, covering the step's picture. */
  readonly isMapOpen = signal(false);
  /** The moment that a step's picture shows. Undefined if its run has no Pod. */
  readonly pictureMoment = signal<PictureMoment | undefined>(undefined);
  /** Whether commands have changed the terminal's cluster, which may still be waiting to be restored. */
  readonly isClusterChanged: ReadonlySignal<boolean> = this.#isClusterChanged;
  readonly terminalStart: ReadonlySignal<TerminalStart> = computed(() =>
    chooseTerminalStart({
      picture: this.pictureMoment.value,
      isMapOpen: this.isMapOpen.value,
      mapMoment: this.moment.value,
      hasJumpedToEnd: this.#hasJumpedToEnd.value,
      hasMovedPicture: this.#hasMovedPicture.value,
      showsOriginal: this.side.value === 'without',
      isClusterChanged: this.#isClusterChanged.value,
    }),
  );
  /** Whether the next command answers at `pictureMoment`. */
  readonly isAtPicture: ReadonlySignal<boolean> = computed(() => this.terminalStart.value.at === 'picture');
  /** Whether restoring the cluster after a reload failed. The terminal reports that, and resets this flag. */
  readonly hasLostCluster = signal(false);

  /** The YAML files and listed tabs of the card that ran last, or of the step's card. The terminal offers them. */
  readonly cardFiles = signal<Readonly<Record<string, string>>>({});

  /** @param storage saves the terminal's cluster across reloads */
  constructor(runtimes: Runtimes, storage?: ClusterStorage) {
    super(runtimes);
    this.#storage = storage;
    this.#past = new PastClusters(this.runner);
    const saved = storage?.read();
    this.#isClusterChanged.value = saved !== undefined && !saved.isUnchanged;
    computed(() => this.pictureMoment.value?.section).subscribe(() => (this.#hasMovedPicture.value = false));
  }

  /** Sets where `open` gets the page's cluster. The default is an empty cluster. */
  setClusterSource(source: ClusterSource): void {
    this.#source = source;
  }

  override start(request: RunRequest): Promise<PageRun> {
    this.#restarts++;
    this.#forgetCluster();
    this.#hasMovedPicture.value = false;
    return super.start(request);
  }

  /** Stops the program that's running, or else the command. */
  stop(): void {
    if (this.#past.isBusy && !this.isPending.peek()) this.#past.discard();
    else (this.isPending.peek() ? this.latestLive : this.shownLive).peek()?.kill();
  }

  /** Whether there's a saved cluster, such as from before a reload, that `open` could restore. */
  get hasSavedCluster(): boolean {
    return this.#storage?.read() !== undefined;
  }

  /** Makes sure that there's a cluster: the current one, the one from before a reload, or the page's first run. */
  async open(): Promise<void> {
    await this.waitForRun();
    const shown = this.shownLive.peek();
    if (shown && !this.moment.peek() && this.#source.isOutdated?.(shown.state.peek())) this.#forgetCluster();
    else if (shown?.isKilled === false && !wasNotRun(shown.state.peek())) return;
    this.#opening ??= this.#openFirstRun().finally(() => {
      this.#opening = undefined;
    });
    await this.#opening;
    await this.waitForRun();
  }

  #forgetCluster(): void {
    this.#storage?.write(undefined);
    this.#isClusterChanged.value = false;
  }

  /** Makes commands answer at the end of the picture's run. */
  jumpToEnd(): void {
    if (this.pictureMoment.peek()?.section === 'card') this.#hasMovedPicture.value = false;
    else this.#hasJumpedToEnd.value = true;
  }

  /** Makes the terminal follow the picture at a card, until the reader runs or leaves it. */
  followPictureAtCard(): void {
    this.#hasMovedPicture.value = true;
  }

  /** Makes commands answer at the picture's moment again, and discards their changes. */
  returnToPicture(): void {
    this.#past.resumeLogin(this.#answer.peek()?.login);
    batch(() => {
      this.#hasJumpedToEnd.value = false;
      if (!this.#isClusterChanged.peek()) return;
      this.#forgetCluster();
      this.shownLive.peek()?.kill();
      this.shownLive.value = undefined;
    });
  }

  #runHidden({ program, origin }: RunRequest): Promise<LiveRun> {
    return this.runner.runLive({ program, purpose: 'reference', origin });
  }

  async #openFirstRun(): Promise<void> {
    let started = this.runsStarted;
    const saved = this.moment.peek() ? undefined : this.#storage?.read();
    if (saved && this.#source.canRestore && !(await this.#source.canRestore(saved))) this.#forgetCluster();
    else if (saved && started === this.runsStarted) {
      const { stretches, clusters, programEvents, leftAt, ...request } = saved;
      const run = await this.launch(
        { ...request, purpose: 'terminal', origin: APPROVED },
        { stretches, clusters, programEvents },
      );
      const live = this.latestLive.peek();
      if (live?.state.peek().id !== run.id) return;
      live.caughtUpAt = leftAt;
      if (run.status === 'done' || wasNotRun(run)) return;
      this.#forgetCluster();
      this.hasLostCluster.value = true;
      started = this.runsStarted;
    }
    const request = await this.#source.firstRun();
    if (started === this.runsStarted) await this.launch(request, {}, !this.shownLive.peek());
  }

  /**
   * Runs a command at the moment on the screen. A command that changes the past forks the run there first.
   * @param abandoned once it's aborted, the command isn't repeated on a newer run, and doesn't set `answer`
   */
  async command(typed: RunCommand, pace?: Pace, abandoned?: AbortSignal): Promise<CommandResult> {
    const env = this.#pastVariables;
    const request = env && typed.kind === 'kubectl' ? { ...typed, env } : typed;
    // Wait for the run that a control has started, because it moves the picture's moment.
    await this.waitForRun();
    const start = this.terminalStart.peek();
    const picture = start.at === 'picture' ? start.picture : undefined;
    const restarts = this.#restarts;
    let hasBegun = false;
    const notingPace: Pace | undefined =
      pace &&
      ((progress) => {
        hasBegun = true;
        return pace(progress);
      });
    let result = await (picture?.section === 'lesson'
      ? this.#commandAtPicture(picture, request, notingPace)
      : this.#commandInRun(request, notingPace, picture)
    ).catch((error: unknown) => refusal(failureMessage(failureOf(error))));
    if (abandoned?.aborted) return result;
    if (restarts !== this.#restarts && result.startedAt === undefined && result.exitCode !== exitCodes.ok) {
      // A repeat would mix its output, or its editor, with that of the first try.
      if (!hasBegun) return this.command(typed, pace, abandoned);
      result = refusal(REPLACED);
    }
    if (result.env && (env || picture || this.moment.peek())) this.#pastVariables = { ...env, ...result.env };
    this.#answer.value = result;
    return result;
  }

  /** Runs a command on a hidden copy of the picture's run. Only a change, or `sleep`, replaces the page's run. */
  async #commandAtPicture(
    { position, isStored }: PictureMoment,
    request: RunCommand,
    pace?: Pace,
  ): Promise<CommandResult> {
    const firstRun = await this.#source.firstRun();
    const hidden = await this.#runHidden(firstRun);
    // If the sandbox can't start, the page's own run says why.
    if (hidden.isKilled) return this.#commandInRun(request, pace);
    const replay = { stretches: [{ commands: [], position }] };
    const moment = { program: firstRun.program, position, replay };
    const result =
      request.kind === 'kubectl' ? await this.#past.command(hidden.realm, moment, request, pace) : undefined;
    if (result && !result.forks) return result;
    // Before the Pod is stored, continue from the run's end, because the program might never get to create it.
    const title = `${firstRun.title}, continued from ${isStored ? 'the picture’s moment' : 'the end of its run'}`;
    const { status } = await this.launch(
      { ...firstRun, purpose: 'terminal', title, titleBeforeFork: firstRun.title },
      isStored ? replay : {},
    );
    if (isStored && status !== 'done') return refusal(CANT_GO_BACK);
    this.#isClusterChanged.value = true;
    return this.#repeatNow(request, result, pace);
  }

  /** Like `open`, but if we can't run the cluster's program, this rejects, and leaves `latest` as it was. */
  async #openForCommand(): Promise<void> {
    const before = this.latestLive.peek();
    const restarts = this.#restarts;
    await this.open();
    const opened = this.latestLive.peek();
    if (!opened || opened === before || restarts !== this.#restarts) return;
    // Restore `latest`, or the picture would keep showing a download error that nothing retries.
    if (wasNotRun(opened.state.peek())) this.latestLive.value = before;
    throwIfNotRun(opened.state.peek());
  }

  /** Runs a command on the page's run. `picture` is the moment of that run to which the reader has moved a card's picture. */
  async #commandInRun(request: RunCommand, pace?: Pace, picture?: PictureMoment): Promise<CommandResult> {
    await this.#openForCommand();
    if (!picture) await this.#runUntilVerdict();
    const position = this.run.peek()?.events.length ?? 0;
    const result =
      (await this.#commandInPast(request, pace, picture)) ?? (await this.#commandNow(request, pace));
    const shouldRetry = result.exitCode !== exitCodes.ok && (await this.recover(position));
    return shouldRetry ? this.#commandInRun(request, pace, picture) : result;
  }

  /**
   * Brings a card's cluster to the moment that its verdict describes. The verdict came from another cluster,
   * but runs are deterministic, so the same things happen in this one.
   */
  async #runUntilVerdict(): Promise<void> {
    const live = this.shownLive.peek();
    if (!live || this.terminalStart.peek().at !== 'verdict') return;
    const time = await this.#source.waitForVerdict?.(live.state.peek());
    await this.waitForRun();
    if (this.shownLive.peek() !== live) return this.#runUntilVerdict();
    if (time !== undefined) await live.runUntil(time);
  }

  /**
   * Runs a command at an earlier moment, or on the book's unedited run. Returns undefined if the page
   * shows neither.
   */
  async #commandInPast(
    request: RunCommand,
    pace?: Pace,
    picture?: PictureMoment,
  ): Promise<CommandResult | undefined> {
    if (request.kind !== 'kubectl' && !picture) return undefined;
    const moment = picture
      ? { position: picture.position, time: 'the picture’s moment' }
      : this.moment.peek();
    const without = this.side.peek() === 'without' ? this.withoutLive.peek() : undefined;
    const live = this.shownLive.peek();
    if (!live) return undefined;
    const { program, cell, clusters, runtime } = live.state.peek();
    // Only the sandbox can repeat a run up to a moment.
    const canRepeat = runtime?.kind !== 'webcontainer';
    const readAt = async (realm: RunningProgram, past: PastMoment): Promise<CommandResult> => {
      if (request.kind !== 'kubectl') return { ...refusal(CANT_GO_BACK), forks: true };
      return canRepeat
        ? this.#past.command(realm, past, request, pace)
        : realm.command({ ...request, at: past.position }, pace);
    };
    if (without && cell?.original) {
      const position = moment?.position ?? without.state.peek().events.length;
      const replay = { clusters, stretches: [{ commands: [], position }] };
      const result = await readAt(without.realm, { program: cell.original, position, replay });
      if (!result.forks) return result;
      return refusal('This run is only for comparing. Press “Edited” to change the cluster.');
    }
    if (!moment) return undefined;
    const { position } = moment;
    const replay = { fork: live.replay.fork, clusters, stretches: live.segmentsUpTo(position) };
    const result = await readAt(live.realm, { program, position, replay });
    if (!result.forks || !canRepeat) return result;
    // Don't fork before the Pod is stored, because the program might never get to create it.
    if (picture?.isStored !== false && !(await this.fork(moment))) return refusal(CANT_GO_BACK);
    if (picture) this.#isClusterChanged.value = true;
    return this.#repeatNow(request, result, pace);
  }

  /** Repeats a command on the page's run, after its first attempt has shown that it changes the cluster. */
  async #repeatNow(
    request: RunCommand,
    attempt: CommandResult | undefined,
    pace?: Pace,
  ): Promise<CommandResult> {
    if (request.kind !== 'kubectl' || attempt?.stdin === undefined) return this.#commandNow(request, pace);
    // Replay what the reader typed into a container. Keep the output that they saw, because a replay has no TTY.
    const result = await this.#commandNow({ ...request, stdin: attempt.stdin }, pace);
    return { ...result, screen: attempt.screen ?? attempt.stdout + attempt.stderr };
  }

  async #commandNow(request: RunCommand, pace?: Pace): Promise<CommandResult> {
    const live = this.shownLive.peek();
    if (!live || wasNotRun(live.state.peek()))
      return refusal(firstError(this.latest.peek())?.message ?? "The program didn't create a cluster.");
    batch(() => {
      this.side.value = 'yours';
      this.moment.value = undefined;
    });
    await live.catchUp();
    const cd = this.#past.takeLoginCommand();
    if (cd) await live.command(cd);
    const result = await live.command(request, pace);
    if (result.hasChangedCluster && this.shownLive.peek() === live) this.#isClusterChanged.value = true;
    const { title, titleBeforeFork, isClusterTitle } = live.state.peek();
    const {
      program,
      cell,
      clusters,
      programEvents,
      stretches,
      typed,
      events,
      runtime,
      isTemporary,
      timeoutMs,
    } = live.state.peek();
    if (!runtime && !isTemporary && this.latestLive.peek() === live)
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
        isUnchanged: !this.#isClusterChanged.peek(),
        leftAt: Date.now(),
      });
    return result;
  }

  /** Lets the cluster's clock catch up with the reader's, unless they're looking at an earlier moment. */
  async passTime(): Promise<void> {
    const { at } = this.terminalStart.peek();
    if (at !== 'picture' && at !== 'map' && !this.isPending.peek()) await this.shownLive.peek()?.catchUp();
  }

  /** Returns the tab completions for a command line. */
  async complete(line: string, files: readonly string[]): Promise<Completions | undefined> {
    if (this.isAtPicture.peek())
      return (await this.#runHidden(await this.#source.firstRun())).realm.complete(line, files);
    await this.open();
    return this.shownLive.peek()?.realm.complete(line, files);
  }
}

const REPLACED = 'A new run has replaced this command’s cluster. Repeat the command to use the new one.';
const CANT_GO_BACK = "This run can't go back to that moment. Run its program again.";

const refusal = (message: string): CommandResult => ({
  stdout: '',
  stderr: `${message}\n`,
  exitCode: exitCodes.failed,
});
