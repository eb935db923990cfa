/** Which log "Your cluster" shows. Half-typed code has errors too, so those wait for a pause in the typing. */
import { effect, type ReadonlySignal, signal, untracked } from '@preact/signals';
import type { StoreLog } from '../../../../content/cells/small/driver/store-log.ts';
import type { CellError } from '../../../runtime/protocol.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import type { Result } from '../../widgets/cell/runs.ts';
import { SETTLED_MS } from '../workbench/trouble.ts';
import { commandsIn } from './cluster-text.ts';
import { outcomeOf } from './run-aside.ts';

export interface Shown {
  readonly log: StoreLog;
  /** The same commands before the reader's edit. */
  readonly before?: StoreLog | undefined;
  readonly error?: CellError | undefined;
  /** The log isn't from the code in the tabs. */
  readonly isOld?: boolean;
  /** The page's first run hasn't ended. */
  readonly isStarting?: boolean;
}

/** The commands that the log doesn't have yet are listed without a result. */
function listing(log: StoreLog, lines: readonly string[]): StoreLog {
  const differs = lines.findIndex((line, at) => line !== log.commands[at]?.line);
  const kept = log.commands.slice(0, differs < 0 ? lines.length : differs);
  const rest = lines.slice(kept.length).map((line) => ({ line, printed: '', rows: [], more: 0 }));
  return { ...log, commands: [...kept, ...rest], folded: Math.min(log.folded, kept.length) };
}

/** @param built the log of the book's text */
export function followLog(cell: Cell, built: StoreLog): ReadonlySignal<Shown> {
  const shown = signal<Shown>({ log: built });
  let [shownCode, shownAt] = [cell.source.original, Number.NEGATIVE_INFINITY];
  /** The last log without an error that was there long enough to be read. */
  let seen: StoreLog | undefined;

  function show({ code, outputs, wasAskedFor }: Result): (() => void) | undefined {
    const { log } = outcomeOf(cell.store.latest.value?.outputs ?? []);
    const { error } = outcomeOf(outputs);
    const isEdit = commandsIn(code).join('\n') === commandsIn(shownCode).join('\n');
    const draw = (): undefined => {
      const last = shown.peek();
      if (!isEdit) seen = undefined;
      else if (
        !last.error &&
        !last.isOld &&
        code !== shownCode &&
        (!seen || performance.now() - shownAt > SETTLED_MS)
      )
        seen = last.log;
      [shownCode, shownAt] = [code, performance.now()];
      shown.value = log
        ? {
            log,
            error: error && { ...error, message: log.bug?.message ?? error.message },
            before: error ? undefined : seen,
          }
        : { log: listing(last.log, commandsIn(code)), error, isOld: true };
    };
    if (!error || wasAskedFor || !isEdit) return draw();
    const timer = setTimeout(draw, SETTLED_MS);
    return () => clearTimeout(timer);
  }

  const hasFailedToStart = (): boolean => !cell.runs.running.value && cell.runs.hasBegun;

  effect(() => {
    const [result, text] = [cell.runs.result.value, cell.text.value];
    if (cell.origin.value.waitsForRun) {
      const nodes = built.nodes.map((node) => ({ ...node, pods: [] }));
      shownCode = '';
      shown.value = { log: listing({ ...built, commands: [], nodes }, commandsIn(text)), isOld: true };
    } else if (!cell.store.latest.peek()) {
      if (text === cell.source.original) shown.value = { log: built };
      else if (result?.run === undefined && !cell.editors.current.peek())
        shown.value = { ...shown.peek(), isOld: true, isStarting: !hasFailedToStart() };
    } else if (result?.code === text && result.run === cell.store.latest.peek()?.id)
      return untracked(() => show(result));
    return undefined;
  });
  return shown;
}
