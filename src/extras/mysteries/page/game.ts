/**
 * The state of a mystery that's being played. Starts the cluster, checks the goals after each command, and
 * saves the attempt.
 */
import { type Signal, signal } from '@preact/signals';
import type { PageStore } from '../../../browser/state/run/page-store.ts';
import {
  filesPrefix,
  loadAttempt,
  type MysteryAttempt,
  saveAttempt,
  variantFor,
} from '../../../browser/state/saved-work/mystery-attempts.ts';
import { noteSolved } from '../../../browser/state/saved-work/note-progress.ts';
import { noteUsedSolution } from '../../../browser/state/saved-work/used-solutions.ts';
import { Terminal } from '../../../browser/state/terminal/terminal.ts';
import { formatCount } from '../../../explain/wording/format-count.ts';
import { type CommandResult, exitCodes } from '../../../runtime/protocol.ts';
import type { TypedCommand } from '../../../runtime/replay/typed-commands.ts';
import type { MysteryVerdict } from '../core/check.ts';
import type { ExecutedCommand } from '../core/run.ts';
import { buildVariant, type MysteryVariant } from '../core/variant.ts';
import { checkGoal, startCluster } from './mystery-run.ts';
import type { OpenedMystery } from './open-mystery.ts';

export interface GameState {
  readonly attempt: MysteryAttempt;
  readonly cluster: 'none' | 'starting' | 'running';
  /** The result of the latest check, or undefined until the first has finished. */
  readonly verdict?: MysteryVerdict | undefined;
  readonly isChecking: boolean;
  /** Whether the mystery was solved or given up on this visit, rather than an earlier one. */
  readonly hasJustEnded: boolean;
  /** An error message for the reader. */
  readonly error?: string | undefined;
  /** The attempt from before "Start over", until there are new commands. */
  readonly undone?: MysteryAttempt | undefined;
}

const NOT_SAVED =
  'Your browser isn’t saving this attempt. If you reload the page, you’ll have to start over.';
const NOT_CHECKED = 'Couldn’t check the goal. Run any command to try again, or start over.';
export const GOAL_LOST_MESSAGE = 'It’s too late for this goal. Start over to try again.';

export class Game {
  readonly opened: OpenedMystery;
  readonly variant: MysteryVariant;
  readonly store: PageStore;
  readonly state: Signal<GameState>;
  /** The terminal, or undefined while no cluster is running. Each start creates a new one. */
  readonly terminal: Signal<Terminal | undefined> = signal();
  /** Whether the terminal covers the text, in a narrow window. */
  readonly isDrawerOpen: Signal<boolean> = signal(false);
  #hasLeft = false;
  /** Stops listening to the terminal. */
  #unsubscribe = (): void => {};
  /**
   * The commands that were replayed when the cluster started. Each start makes a new array, so comparing
   * references detects a restart.
   */
  #repeated: readonly TypedCommand[] = [];
  /** A cluster that's being set up before the reader has pressed Start. */
  #prepared: Promise<ExecutedCommand[]> | undefined;

  constructor(store: PageStore, opened: OpenedMystery, seed: number) {
    this.store = store;
    this.opened = opened;
    this.variant = buildVariant(opened.mystery, seed);
    const attempt = loadAttempt(opened.key, seed);
    this.state = signal({ attempt, cluster: 'none', isChecking: false, hasJustEnded: false });
  }

  /** Shuts the game down when the reader goes to another mystery or variant. */
  leave(): void {
    this.#hasLeft = true;
    this.#closeTerminal();
    this.store.end();
  }

  /** Sets a new cluster up while the reader reads the story. Its clock only runs from their first command. */
  prepare(): void {
    this.#prepared = startCluster(this.store, this.variant, []);
    // Ignore a failure here. `start` tries again, and reports the error.
    this.#prepared.catch(() => (this.#prepared = undefined));
  }

  /** Starts the cluster, replays any saved commands, and opens the terminal. */
  async start(): Promise<void> {
    const { commands = [] } = this.state.value.attempt;
    const repeated = (this.#repeated = [...commands]);
    const isCurrent = (): boolean => this.#repeated === repeated && !this.#hasLeft;
    this.#set({ cluster: 'starting', verdict: undefined, error: undefined });
    this.#closeTerminal();
    try {
      const prepared = this.#prepared;
      this.#prepared = undefined;
      const transcript = await (prepared ?? startCluster(this.store, this.#variantForAttempt(), commands));
      if (!isCurrent()) return;
      this.#openTerminal(transcript);
      this.#set({ cluster: 'running' });
      this.#save({ commands: repeated });
      void this.#check();
      // Preload the rest of the engine. Commands such as ssh need it, and a workshop's server may be gone by
      // then.
      this.store.runtimes.warmEngine().catch(console.warn);
    } catch (error) {
      if (isCurrent()) this.#set({ cluster: 'none', error: (error as Error).message });
    }
  }

  startOver(): Promise<void> {
    const { attempt } = this.state.value;
    this.#set({ undone: attempt.commands?.length ? attempt : undefined });
    this.#save({ commands: [], round: attempt.round + 1, withoutKubeSystem: false, login: undefined });
    return this.start();
  }

  undoStartOver(): Promise<void> {
    const { undone, attempt } = this.state.value;
    this.#set({ undone: undefined });
    const { commands = [], withoutKubeSystem, login } = undone ?? {};
    this.#save({ commands, round: attempt.round - 1, withoutKubeSystem, login });
    return this.start();
  }

  showHint(): void {
    this.#save({ hints: this.state.value.attempt.hints + 1 });
  }

  giveUp(): void {
    noteUsedSolution(this.opened.key);
    this.#end('gave up');
  }

  #variantForAttempt(): MysteryVariant {
    return variantFor(this.state.value.attempt, this.variant);
  }

  #openTerminal(transcript: readonly ExecutedCommand[]): void {
    const { attempt } = this.state.value;
    const terminal = new Terminal(this.store, {
      filesPrefix: filesPrefix(this.opened.key, this.variant.seed, attempt),
    });
    for (const { line, output, exitCode } of transcript) terminal.showEarlier(line, output, exitCode);
    terminal.line.write(attempt.line);
    terminal.login.value = attempt.login;
    const answerBefore = this.store.answer.value;
    const subscriptions = [
      this.store.answer.subscribe(
        (answer) => answer && answer !== answerBefore && this.#afterCommand(answer),
      ),
      terminal.login.subscribe((login) => login !== this.state.value.attempt.login && this.#save({ login })),
      terminal.line.draft.subscribe(
        ({ text }) => text !== this.state.value.attempt.line && this.#save({ line: text }),
      ),
    ];
    this.#unsubscribe = () => {
      for (const unsubscribe of subscriptions) unsubscribe();
    };
    this.terminal.value = terminal;
    this.isDrawerOpen.value = true;
  }

  #closeTerminal(): void {
    this.#unsubscribe();
    this.terminal.value?.close();
    this.terminal.value = undefined;
  }

  #note(message: string): void {
    this.terminal.value?.log.addNote(message.replaceAll('`', ''));
  }

  #end(ending: NonNullable<MysteryAttempt['ending']>): void {
    this.#set({ hasJustEnded: true });
    this.#save({ ending });
    this.isDrawerOpen.value = false;
  }

  #afterCommand({ exitCode, endedAt }: CommandResult): void {
    if (this.state.value.cluster !== 'running') return;
    if (endedAt === undefined && (exitCode === exitCodes.killed || exitCode === exitCodes.timedOut)) {
      void this.start().then(() => this.#note('The cluster is back to where it was before that command.'));
      return;
    }
    this.#set({ undone: undefined });
    this.#saveCommands();
    void this.#check();
  }

  #saveCommands(): void {
    this.#save({ commands: [...this.#repeated, ...(this.store.run.value?.typed ?? [])] });
  }

  /**
   * Checks the goals. Only one check runs at a time, and commands that finish meanwhile share the next one.
   */
  async #check(): Promise<void> {
    if (this.state.value.isChecking) return;
    this.#set({ isChecking: true });
    let checked: MysteryAttempt['commands'];
    while (checked !== this.state.value.attempt.commands && !this.#hasLeft) {
      checked = this.state.value.attempt.commands;
      const repeated = this.#repeated;
      const verdict = await checkGoal(this.store, this.#variantForAttempt(), checked ?? []);
      if (repeated === this.#repeated && this.state.value.cluster === 'running' && !this.#hasLeft)
        await this.#applyVerdict(verdict, checked === this.state.value.attempt.commands);
    }
    this.#set({ isChecking: false });
  }

  /**
   * Shows a verdict, and ends the game if the mystery is solved.
   * @param isLatest whether no command has finished since the check began
   */
  async #applyVerdict(verdict: MysteryVerdict | undefined, isLatest: boolean): Promise<void> {
    if (!verdict) return this.#set({ error: NOT_CHECKED });
    const before = this.state.value.verdict;
    // Skip a stale verdict, because the next check is about to begin.
    if (before && !isLatest && !verdict.solved) return;
    this.#set({ verdict, ...(this.state.value.error === NOT_CHECKED && { error: undefined }) });
    for (const [index, { says, met, isLost }] of verdict.goals.entries()) {
      const was = before?.goals[index];
      if (!was || verdict.solved) continue;
      if (isLost && !was.isLost) this.#note(`✕ No longer true: ${says} ${GOAL_LOST_MESSAGE}`);
      else if (was.met !== met) this.#note(`${met ? '✓ Reached' : '✕ No longer true'}: ${says}`);
    }
    if (!verdict.solved || this.state.value.attempt.ending === 'solved') return;
    this.#end('solved');
    noteSolved(this.opened.key, 0);
    const seconds = Math.ceil(verdict.waited / 1_000_000);
    this.#note(
      seconds > 0
        ? `✓ Solved. The cluster needs about ${formatCount(seconds, 'second')} more to settle.`
        : '✓ Solved.',
    );
    // The check let time pass on a copy, so advance the reader's cluster by the same amount.
    if (seconds > 0 && isLatest) await this.terminal.value?.send({ kind: 'sleep', span: `${seconds}s` });
  }

  #save(change: Partial<MysteryAttempt>): void {
    const attempt = { ...this.state.value.attempt, ...change };
    const isSaved = saveAttempt(this.opened.key, this.variant.seed, attempt);
    this.#set({ attempt, ...(!isSaved && { error: NOT_SAVED }) });
  }

  #set(change: Partial<GameState>): void {
    this.state.value = { ...this.state.value, ...change };
  }
}
