/** The terminal's scrollback: commands with their output, and notes from the page. */
import { type Signal, signal } from '@preact/signals';

const ENTRIES_MAX = 200;

export interface CommandOutput {
  readonly text: string;
  /** Undefined while the command runs. */
  readonly exitCode?: number;
  /** Whether the output arrived in pieces, as from `logs -f`. If so, its end matters more than its start. */
  readonly isStreamed?: boolean;
  /** The prompts that a program in a container has shown, such as `root@web:/#`. */
  readonly signs?: readonly string[];
}

export interface CommandEntry {
  readonly kind: 'command';
  readonly id: number;
  /** The prompt that it was typed at, such as `$` or `root@node-1:~#`. */
  readonly sign: string;
  readonly line: string;
  readonly printed: Signal<CommandOutput>;
  /** Whether a newer run has replaced the cluster that answered. */
  readonly isOutdated?: boolean;
  /** Whether the card's program ran the command, and not the reader. */
  readonly isPreview?: boolean;
}

export interface NoteEntry {
  readonly kind: 'note';
  readonly id: number;
  readonly text: string;
}

export type TerminalEntry = CommandEntry | NoteEntry;

/** Matches the subcommands `describe` and `logs`, also after flags, as in `kubectl -n web logs nginx`. */
const DESCRIBE_OR_LOGS =
  /(?:^|\b(?:kubectl|crictl|k) +)(?:-[\w-]+(?:=\S*| +\w\S*)? +)*(?:describe|logs)(?: |$)/;

/** Whether a command's long output is shown from its end, where Kubernetes says what's wrong. */
export const opensAtEnd = (line: string): boolean =>
  DESCRIBE_OR_LOGS.test(line) && !/ (?:-h|--help)\b/.test(line);

export class TerminalLog {
  readonly entries: Signal<readonly TerminalEntry[]> = signal([]);
  #lastId = 0;
  /** Whether the log has ever had more than a preview. */
  #isUsed = false;

  /** Adds a command. Its output goes into the entry's `printed`. */
  addCommand(sign: string, line: string, printed: CommandOutput = { text: '' }): CommandEntry {
    const entry = { kind: 'command', id: ++this.#lastId, sign, line, printed: signal(printed) } as const;
    this.#insert(entry);
    return entry;
  }

  /** Replaces the log with the commands that a card's program ran, unless the reader has used the terminal. */
  showPreview(commands: readonly { line: string; output: string; exitCode: number }[]): void {
    if (this.#isUsed) return;
    this.entries.value = commands.map(({ line, output, exitCode }) => {
      const printed = signal({ text: output.trimEnd(), exitCode });
      return { kind: 'command', id: ++this.#lastId, sign: '$', line, printed, isPreview: true };
    });
  }

  /** Adds a sentence from the page, at the end or above an entry. */
  addNote(text: string, before?: TerminalEntry): void {
    this.#insert({ kind: 'note', id: ++this.#lastId, text }, before);
  }

  /** Marks the commands that have ended as outdated, and says so below the last one. */
  markOutdated(): void {
    const entries = this.entries.peek();
    const hasEnded = (entry: TerminalEntry): boolean =>
      entry.kind === 'command' && !entry.isOutdated && entry.printed.peek().exitCode !== undefined;
    if (!this.#isUsed || !entries.some(hasEnded)) return;
    this.entries.value = entries.map((entry) => (hasEnded(entry) ? { ...entry, isOutdated: true } : entry));
    const running = entries.find(
      (entry) => entry.kind === 'command' && !entry.isOutdated && !hasEnded(entry),
    );
    this.addNote(
      'The output above is from an earlier run. Your next command goes to the new cluster.',
      running,
    );
  }

  clear(): void {
    this.entries.value = [];
  }

  #insert(entry: TerminalEntry, before?: TerminalEntry): void {
    this.#isUsed = true;
    const entries = [...this.entries.peek()];
    const at = before ? entries.indexOf(before) : -1;
    entries.splice(at < 0 ? entries.length : at, 0, entry);
    this.entries.value = entries.slice(-ENTRIES_MAX);
  }
}
