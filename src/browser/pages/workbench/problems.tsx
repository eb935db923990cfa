/** Everything that's wrong with a workbench's program, in one list: its types, its run, and its YAML files. */
import type { VNode } from 'preact';
import { Output } from '../../pictures/output/output.tsx';
import type { Cell } from '../../widgets/cell/cell.ts';
import type { FileProblem } from '../../widgets/editor/editor.ts';
import { withCode } from './finding.tsx';

/** “Calls and logs” has the rest. */
const LAST_LINES = 3;

/**
 * Undefined if there are none.
 * @param hasFailed the headline is red, so this may be too
 * @param clues what a failed plugin read. They go here, because an opened call hides the result.
 */
export function problemsOf(
  cell: Cell,
  hasFailed: boolean,
  onLine: (line: number, column: number, file?: string) => void,
  clues?: string,
): VNode | undefined {
  const {
    outputs = [],
    problems = [],
    advice,
    wasAskedFor,
    code = cell.source.original,
  } = cell.runs.result.value ?? {};
  const errors = outputs.filter(({ kind }) => kind === 'error');
  // A program runs without its types, so a type error often names the cause of the run's error.
  const typeProblem = code === cell.text.value ? cell.editors.typeProblem.value : undefined;
  const isSyntax = outputs.some((output) => output.kind === 'error' && output.error.name === 'SyntaxError');
  const ending = errors.length + problems.length === 0 ? ' This didn’t stop the run.' : '';
  const listed: FileProblem[] = [
    ...(typeProblem && !isSyntax ? [{ ...typeProblem, message: typeProblem.message + ending }] : []),
    ...problems,
  ];
  if (errors.length + listed.length === 0 && !advice && !clues) return undefined;
  // While the reader types, the result has the error first, and then only what was logged before it.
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
        onLonger={(timeoutMs) => void cell.run({ timeoutMs })}
      />
      {clues && <p>{withCode(clues)}</p>}
      {advice && <p class="advice">{withCode(advice)}</p>}
      {lastLines.length > 0 && (
        <div class="last-logs">
          Last logged <pre translate={false}>{lastLines.join('\n')}</pre>
        </div>
      )}
    </div>
  );
}

/** The problems take their room from the editor's end, where the reader may be typing. */
export function keepCursorInView(cell: Cell, report: HTMLElement): void {
  const reveal = (): void => cell.editors.current.peek()?.revealCursor();
  new ResizeObserver(() => requestAnimationFrame(reveal)).observe(report);
}
