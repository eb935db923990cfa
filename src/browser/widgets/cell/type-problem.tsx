import type { VNode } from 'preact';
import { isCurrent } from '../../state/run/run.ts';
import type { Cell } from './cell.ts';
import { fileNameOf } from './source.ts';

/**
 * Shows the editor's type error after a run without errors. Types aren't checked at run time, so a misspelled
 * field would otherwise go unnoticed.
 */
export function TypeProblem({ cell }: { readonly cell: Cell }): VNode | null {
  const problem = cell.editors.typeProblem.value;
  const isSettled = isCurrent(cell.state.result.value, cell.text.value) && cell.errors.length === 0;
  if (!problem || !isSettled) return null;
  const { file, line, column, message } = problem;
  return (
    <p class="type-problem">
      <button type="button" onClick={() => void cell.editors.open(line, column, file)}>
        Check {file !== fileNameOf(cell.tabs.file) && `${file}, `}line {line}:
      </button>{' '}
      {message}
    </p>
  );
}
