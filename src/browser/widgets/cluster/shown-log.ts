/**
 * Decides which log "Your cluster" or a chapter shows. Errors are delayed until the reader pauses, because
 * half-typed code usually has some.
 */

import { effect, type ReadonlySignal, signal, untracked } from '@preact/signals';
import type { Command, StoreLog } from '../../../compact/driver/store-log.ts';
import type { CellError } from '../../../runtime/protocol.ts';
import type { RunOutput } from '../../state/run/card-result.ts';
import { isCurrent } from '../../state/run/run.ts';
import type { Cell } from '../cell/cell.ts';
import { TYPING_PAUSE_MS } from '../cell/kind.ts';
import { fileNameOf } from '../cell/source.ts';
import { readLogOrError } from './log-or-error.ts';

export interface ShownLog<Log extends StoreLog = StoreLog> {
  readonly log: Log;
  /** The card's text that has this result. Undefined until the page has run one. */
  readonly code?: string;
  /** The log of the same commands before the reader's edit, for comparison. */
  readonly before?: Log | undefined;
  readonly error?: CellError | undefined;
  /** Whether the log is stale, meaning that it didn't come from the code that's now in the tabs. */
  readonly isOld?: boolean;
  /** Whether the page's first run is still in progress. */
  readonly isStarting?: boolean;
}

/** Returns a command that hasn't run. If an error is the reason, its output says so. */
export function buildUnrunCommand(line: string, error?: CellError): Command {
  if (!error) return { line, printed: '', rows: [], more: 0 };
  const blame = `This command didn’t run, because ${error.file ? fileNameOf(error.file) : 'your code'} has an error.`;
  return { line, printed: error.failure ? error.message : blame, failed: true, rows: [], more: 0 };
}

/** Replaces the log's commands with `lines`. The first changed command and all later ones get no results. */
export function withPendingCommands<Log extends StoreLog>(
  log: Log,
  lines: readonly string[],
  error?: CellError,
): Log {
  const differs = lines.findIndex((line, at) => line !== log.commands[at]?.line);
  const unchanged = log.commands.slice(0, differs < 0 ? lines.length : differs);
  const rest = lines.slice(unchanged.length).map((line) => buildUnrunCommand(line, error));
  return { ...log, commands: [...unchanged, ...rest], folded: Math.min(log.folded, unchanged.length) };
}

/**
 * Returns a signal with the log to show for the cell. It starts as `built`, the prebuilt log of the book's
 * cluster. `commandsIn` returns the commands that a text runs.
 */
export function followLog<Log extends StoreLog>(
  cell: Cell,
  built: Log,
  commandsIn: (text: string) => string[],
): ReadonlySignal<ShownLog<Log>> {
  const { state } = cell;
  const shown = signal<ShownLog<Log>>({ log: built });
  let [shownCode, shownAt] = [cell.source.original, Number.NEGATIVE_INFINITY];
  /**
   * The log that edits are compared with: the last error-free one that stayed on screen long enough to be
   * read.
   */
  let baseline: Log | undefined;

  function show({ code, outputs, wasAskedFor }: RunOutput): (() => void) | undefined {
    const log = readLogOrError(state.resultRun.peek() ?? { outputs: [] }).log as Log | undefined;
    const { error } = readLogOrError({ outputs });
    const isEdit = commandsIn(code).join('\n') === commandsIn(shownCode).join('\n');
    const draw = (): undefined => {
      const last = shown.peek();
      if (!isEdit) baseline = undefined;
      else if (
        !last.error &&
        !last.isOld &&
        code !== shownCode &&
        (!baseline || performance.now() - shownAt > TYPING_PAUSE_MS)
      )
        baseline = last.log;
      [shownCode, shownAt] = [code, performance.now()];
      shown.value = log
        ? {
            code,
            log,
            error: error && { ...error, message: log.bug?.message ?? error.message },
            before: error ? undefined : baseline,
          }
        : { code, log: withPendingCommands(last.log, commandsIn(code), error), error, isOld: true };
    };
    if (!error || error.failure || wasAskedFor || !isEdit) return draw();
    const timer = setTimeout(draw, TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }

  const hasFailedToStart = (): boolean => !cell.runs.running.value && cell.runs.hasBegun;

  effect(() => {
    const [result, text] = [state.output.value, cell.text.value];
    if (cell.origin.value.waitsForRun) {
      const nodes = built.nodes.map((node) => ({ ...node, pods: [] }));
      shownCode = '';
      shown.value = {
        log: withPendingCommands({ ...built, commands: [], nodes }, commandsIn(text)),
        isOld: true,
      };
    } else if (!state.started.peek()) {
      if (text === cell.source.original) shown.value = { log: built };
      else if (result?.run === undefined && !cell.editors.current.peek())
        shown.value = { ...shown.peek(), isOld: true, isStarting: !hasFailedToStart() };
    } else if (result?.run && isCurrent(result, text) && !state.isRunning.peek())
      return untracked(() => show(result));
    return undefined;
  });
  return shown;
}
