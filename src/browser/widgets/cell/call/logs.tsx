/** What a program logged. A plugin can log a hundred thousand lines, so they're drawn a part at a time. */
import type { VNode } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { count } from '../../../../explain/words.ts';
import type { Output as ProgramOutput } from '../../../../runtime/protocol.ts';
import { Output } from '../../../pictures/output/output.tsx';

const MORE_LINES = 500;

export function LogLines({
  texts,
  atFirst,
}: {
  readonly texts: readonly string[];
  readonly atFirst: number;
}): VNode | null {
  const [wanted, setWanted] = useState(atFirst);
  const lines = useMemo(() => texts.flatMap((text) => text.split('\n')), [texts]);
  // The button would take as much room as one more line.
  const isFolded = lines.length > atFirst + 1;
  const shown = isFolded ? wanted : lines.length;
  const more = Math.min(MORE_LINES, lines.length - shown);
  if (lines.length === 0) return null;
  return (
    <div class="call-logs">
      <pre translate={false}>{lines.slice(0, shown).join('\n')}</pre>
      {isFolded && (
        <button
          type="button"
          class="call-link"
          onClick={() => setWanted(more > 0 ? shown + MORE_LINES : atFirst)}
        >
          {more > 0 ? `Show ${count(more, 'more line')}` : 'Show less'}
        </button>
      )}
    </div>
  );
}

/** A workbench's output, without its errors and the comparison's table, which have places of their own. */
export function AllOutput({ outputs }: { readonly outputs: readonly ProgramOutput[] }): VNode {
  const logs = outputs.filter((output) => output.kind === 'log');
  const omitted = Number(logs.at(-1)?.omitted ?? 0);
  const views = outputs.filter(
    (output) => output.kind === 'view' && !(output.view.kind === 'table' && output.view.isComparison),
  );
  return (
    <div class="output">
      <LogLines texts={logs.flatMap((log) => (log.omitted ? [] : log.text))} atFirst={20} />
      {logs.length === 0 && (
        <p class="call-aside">
          What you print with <code>console.log</code> appears here.
        </p>
      )}
      {omitted > 0 && (
        <p class="call-aside">
          This list leaves out the last {count(omitted, 'message')}. Open a call to see its own.
        </p>
      )}
      <Output outputs={views} isWhole />
    </div>
  );
}
