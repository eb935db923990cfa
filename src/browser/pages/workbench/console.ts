/** Sorts a run's outputs. The comparison's table is already in the picture, and the rest is for the console. */
import type { Output } from '../../../runtime/protocol.ts';

const isFindings = (output: Output): boolean =>
  output.kind === 'view' && output.view.kind === 'table' && output.view.isComparison === true;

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
      'text' in output && !omittedIn(output) && (output.text || output.kind === 'log')
        ? output.text.trimEnd().split('\n')
        : [],
    ),
    omitted: printed.reduce((sum, output) => sum + omittedIn(output), 0),
  };
}
