/** Sorts a run's outputs. The comparison's table is already in the picture, and the rest is for the console. */
import type { View } from '#engine';
import type { Output } from '../../../runtime/protocol.ts';

type Table = Extract<View, { kind: 'table' }>;

/** A reader's `view()` can return anything, so this doesn't trust the types. */
const isFindings = (output: Output): output is Output & { view: Table } =>
  output.kind === 'view' &&
  output.view.kind === 'table' &&
  output.view.columns?.[0]?.title === 'mean (range)';

export const findingsIn = (outputs: readonly Output[]): Table | undefined =>
  outputs.findLast(isFindings)?.view;

interface Console {
  readonly printed: readonly Output[];
  /** What the reader logged comes before what the program displays anyway. */
  readonly lines: readonly string[];
  /** How many more lines the program printed than the page got. */
  readonly omitted: number;
}

export function consoleOf(outputs: readonly Output[]): Console {
  const printed = outputs.filter((output) => output.kind !== 'error' && !isFindings(output));
  const omittedIn = (output: Output): number => (output.kind === 'log' && output.omitted) || 0;
  const [logs = [], displayed = []] = ['log', 'view'].map((wanted) =>
    printed.filter(({ kind }) => kind === wanted),
  );
  return {
    printed,
    lines: [...logs, ...displayed].flatMap((output) =>
      'text' in output && !omittedIn(output) ? output.text.trimEnd().split('\n') : [],
    ),
    omitted: printed.reduce((sum, output) => sum + omittedIn(output), 0),
  };
}
