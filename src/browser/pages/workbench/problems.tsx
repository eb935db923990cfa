/** Lists the problems in a workbench's program: type errors, runtime errors, and errors in its YAML files. */
import type { VNode } from 'preact';
import { chooseFeedback } from '../../../explain/change/run-feedback.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import { Output } from '../../pictures/output/output.tsx';
import type { Cell } from '../../widgets/cell/cell.ts';
import type { FileProblem } from '../../widgets/editor/editor.ts';

/** How many log lines from before an error are shown. The "Calls and logs" panel has the rest. */
const LAST_LINES = 3;

/**
 * Renders the list of problems, or returns undefined if there are none.
 * @param hasFailed Whether the result's headline reports a failure, which also turns this list red.
 * @param clues Hints about why a plugin or hook failed. They go in this list, because the "Calls and logs"
 * panel hides the result.
 */
export function renderProblems(
  cell: Cell,
  hasFailed: boolean,
  onLine: (line: number, column: number, file?: string) => void,
  clues?: string,
): VNode | undefined {
  const result = cell.state.result.value;
  const { outputs = [], problems = [], wasAskedFor, code = cell.source.original } = result ?? {};
  const { advice } = chooseFeedback(result ?? {});
  const errors = outputs.filter(({ kind }) => kind === 'error');
  // Programs run despite type errors, so a type error often explains the runtime error.
  const typeProblem = code === cell.text.value ? cell.editors.typeProblem.value : undefined;
  const isSyntax = outputs.some((output) => output.kind === 'error' && output.error.name === 'SyntaxError');
  const ending = errors.length + problems.length === 0 ? ' This didn’t stop the run.' : '';
  const listed: FileProblem[] = [
    ...(typeProblem && !isSyntax ? [{ ...typeProblem, message: typeProblem.message + ending }] : []),
    ...problems,
  ];
  if (errors.length + listed.length === 0 && !advice && !clues) return undefined;
  // Find the logs from before the error. A run that was triggered by typing has no later logs, but lists the
  // error first.
  const errorAt = outputs.findIndex(({ kind }) => kind === 'error');
  const before = wasAskedFor ? outputs.slice(0, errorAt) : outputs;
  const logs = errorAt < 0 ? [] : before.filter((output) => output.kind === 'log');
  const lastLines = logs
    .slice(-LAST_LINES)
    .flatMap(({ text }) => text.split('\n'))
    .slice(-LAST_LINES);
  return (
    <div class="problems" data-failed={hasFailed || undefined}>
      {listed.map(({ file, line, column, message }) => (
        <p key={`${file} ${line} ${message}`} class="type-problem">
          <button type="button" onClick={() => onLine(line, column, file)}>
            {file}, line {line}
          </button>{' '}
          {message}
        </p>
      ))}
      <Output
        outputs={errors}
        namesFiles={cell.tabs.namesFiles}
        onLine={onLine}
        onRerun={(timeoutMs) => cell.runs.repeat(timeoutMs)}
      />
      {clues && (
        <p>
          <TextWithCode of={clues} />
        </p>
      )}
      {advice && (
        <p class="advice">
          <TextWithCode of={advice} />
        </p>
      )}
      {lastLines.length > 0 && (
        <div class="last-logs">
          Last logged <pre translate={false}>{lastLines.join('\n')}</pre>
        </div>
      )}
    </div>
  );
}

/**
 * Keeps the editor's cursor visible when the list of problems grows, which shrinks the editor from the
 * bottom.
 */
export function keepCursorInView(cell: Cell, report: HTMLElement): void {
  const reveal = (): void => cell.editors.current.peek()?.revealCursor();
  new ResizeObserver(() => requestAnimationFrame(reveal)).observe(report);
}
