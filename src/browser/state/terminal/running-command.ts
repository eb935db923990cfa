/**
 * One command while it runs. The engine calls `pace` after each second on the cluster's clock, and whenever the command
 * needs an editor or a line of input. The cluster waits for the answer, so this sets how fast its time passes.
 */

import { type Signal, signal } from '@preact/signals';
import type { CommandProgress } from '#engine';
import { formatClusterTime } from '../../../runtime/format-time.ts';
import { type CommandResult, exitCodes, type PaceAnswer } from '../../../runtime/protocol.ts';
import { ContainerInput, findTrailingPrompt } from './container-input.ts';
import type { CommandEntry } from './log.ts';
import { lastFrame } from './watch-frames.ts';

/** The delay before "Running…" appears, so that it doesn't flicker for quick commands. */
const BUSY_AFTER_MS = 150;
/** How long a second on the cluster's clock takes during `get -w` or `logs -f`, and during `watch`. */
const STREAMED_SECOND_MS = 100;
const WATCHED_SECOND_MS = 1_000;
/** A stream that the reader doesn't stop ends after this many seconds on the cluster's clock. */
const STREAMED_SECONDS_MAX = 1_800;
/** If a command hasn't stopped this long after Ctrl+C, its run is killed. */
const STOP_MS = 1_000;

export interface CommandCallbacks {
  /** Opens the editor. Resolves with what the reader saved, or with undefined. */
  edit(file: NonNullable<CommandProgress['opens']>, isAgain: boolean): Promise<string | undefined>;
  note(text: string): void;
  killRun(): void;
}

export class RunningCommand {
  readonly entry: CommandEntry;
  /** The status message, such as "Running…". It's empty until the command has taken a noticeable time. */
  readonly status: Signal<string> = signal('');
  /**
   * The input of a program in a container. It's set at the program's first read, and then gets all typed
   * lines.
   */
  readonly input: Signal<ContainerInput | undefined> = signal();
  /** The prompt of the program in the container, such as `root@web:/#`. */
  readonly prompt: Signal<string> = signal('>');
  isInterrupted = false;
  readonly #callbacks: CommandCallbacks;
  readonly #busyTimer = setTimeout(() => (this.status.value ||= 'Running…'), BUSY_AFTER_MS);
  #killTimer: ReturnType<typeof setTimeout> | undefined;
  /** Ends the wait between two seconds of a stream. */
  #wake = (): void => {};
  #startedAt: number | undefined;
  #edited: string | undefined;

  constructor(entry: CommandEntry, callbacks: CommandCallbacks) {
    this.entry = entry;
    this.#callbacks = callbacks;
  }

  readonly pace = async (progress: CommandProgress): Promise<PaceAnswer> => {
    clearTimeout(this.#busyTimer);
    const { printed } = this.entry;
    const added = progress.stderr + progress.stdout;
    if (added) printed.value = { ...printed.value, text: printed.value.text + added, isStreamed: true };
    if (this.isInterrupted) return 'interrupt';
    if (progress.opens) return this.#edit(progress.opens);
    return progress.reads ? this.#read() : this.#wait(progress);
  };

  /** Stops the command, when the reader presses Ctrl+C or Stop. */
  interrupt(): void {
    if (this.isInterrupted) return;
    this.isInterrupted = true;
    this.status.value = 'Stopping…';
    this.#wake();
    this.input.value?.stop();
    // Only kill a command that has reported progress. Any other may not have reached the sandbox yet, and has
    // its own timeout.
    if (this.#startedAt !== undefined) this.#killTimer = setTimeout(() => this.#callbacks.killRun(), STOP_MS);
  }

  finish(result: CommandResult): void {
    clearTimeout(this.#busyTimer);
    clearTimeout(this.#killTimer);
    this.#wake();
    this.input.value?.stop();
    const text = (result.screen ?? result.stdout + result.stderr).trimEnd();
    const { printed } = this.entry;
    printed.value = this.isInterrupted
      ? { ...printed.value, text: `${text}\n^C`.trimStart(), exitCode: exitCodes.ok }
      : { ...printed.value, text: text || describeEmptyOutput(result), exitCode: result.exitCode };
  }

  async #wait({ now, streams }: CommandProgress): Promise<PaceAnswer> {
    this.#startedAt ??= now;
    this.status.value = `${streams ? 'Watching' : 'Running'}… the cluster is at ${formatClusterTime(now, { isPrecise: true })}`;
    if (!streams) return 'go on';
    const watched = now - this.#startedAt;
    if (watched >= STREAMED_SECONDS_MAX * 1_000_000) {
      this.#callbacks.note(
        `The watch stopped after ${formatClusterTime(watched)} of the cluster's time. Run the command again to keep watching.`,
      );
      return 'interrupt';
    }
    const isRedrawn = lastFrame(this.entry.line, this.entry.printed.value.text) !== undefined;
    await new Promise<void>((resolve) => {
      this.#wake = resolve;
      setTimeout(() => whenVisible().then(resolve), isRedrawn ? WATCHED_SECOND_MS : STREAMED_SECOND_MS);
    });
    return this.isInterrupted ? 'interrupt' : 'go on';
  }

  async #edit(file: NonNullable<CommandProgress['opens']>): Promise<PaceAnswer> {
    this.status.value = '';
    // kubectl opens the same file again if the API server has rejected the change.
    const isAgain = this.#edited === file.name;
    this.#edited = file.name;
    const saved = await this.#callbacks.edit(file, isAgain);
    return saved === undefined ? 'interrupt' : { saved };
  }

  async #read(): Promise<PaceAnswer> {
    const { printed } = this.entry;
    const { text, signs = [] } = printed.value;
    const sign = findTrailingPrompt(text);
    if (sign && !signs.includes(sign)) printed.value = { ...printed.value, signs: [...signs, sign] };
    this.prompt.value = sign ?? '>';
    this.status.value = /\(y\/N\):\s*$/.test(text)
      ? 'Type y or n.'
      : 'What you type goes to the container. To leave, type exit or press Stop.';
    this.input.value ??= new ContainerInput();
    const typed = await this.input.value.next();
    return typed === undefined ? 'interrupt' : { typed };
  }
}

/** Returns a placeholder for empty output. A successful command in an ssh session needs none. */
function describeEmptyOutput({ exitCode, login }: CommandResult): string {
  if (exitCode !== exitCodes.ok) return `(no output, exit code ${exitCode})`;
  return login ? '' : '(no output)';
}

/** Resolves once the tab is visible. Waiting for this pauses the cluster's clock in a background tab. */
async function whenVisible(): Promise<void> {
  while (globalThis.document?.hidden)
    await new Promise((resolve) => document.addEventListener('visibilitychange', resolve, { once: true }));
}
