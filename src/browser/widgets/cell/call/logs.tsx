/** Shows a program's logs. A plugin can log a hundred thousand lines, so they're revealed in batches. */
import type { VNode } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { count } from '../../../../explain/words.ts';
import type { LoggingCall, Output as ProgramOutput } from '../../../../runtime/protocol.ts';
import { Output } from '../../../pictures/output/output.tsx';

const MORE_LINES = 500;

interface Message {
  readonly text: string;
  /** Shown before the message's first line. */
  readonly label?: VNode | undefined;
}

export function LogLines({
  messages,
  atFirst,
}: {
  readonly messages: readonly Message[];
  readonly atFirst: number;
}): VNode | null {
  const [lineLimit, setLineLimit] = useState(atFirst);
  const lines = useMemo(
    () =>
      messages.flatMap(({ text, label }) => text.split('\n').map((line, at) => [at === 0 && label, line])),
    [messages],
  );
  // Don't fold a single extra line, because the button would take as much room.
  const isFolded = lines.length > atFirst + 1;
  const shown = isFolded ? lineLimit : lines.length;
  const more = Math.min(MORE_LINES, lines.length - shown);
  if (lines.length === 0) return null;
  return (
    <div class="call-logs">
      <pre translate={false}>{lines.slice(0, shown).map((line, at) => [at > 0 && '\n', line])}</pre>
      {isFolded && (
        <button
          type="button"
          class="call-link"
          onClick={() => setLineLimit(more > 0 ? shown + MORE_LINES : atFirst)}
        >
          {more > 0 ? `Show ${count(more, 'more line')}` : 'Show less'}
        </button>
      )}
    </div>
  );
}

interface Opener {
  readonly open: (call: LoggingCall) => void;
}

/**
 * Labels a log line with the call that logged it. If that call was recorded, the label is a button that opens
 * it.
 */
function Caller({ call, open }: Opener & { readonly call: LoggingCall }): VNode {
  const { day, object, input, index } = call;
  const name = [day > 0 && `Day ${day}`, object, input !== object && input].filter(Boolean).join(', ');
  return (
    <>
      {index === undefined ? (
        <span class="caller">{name}</span>
      ) : (
        <button type="button" class="caller call-link" onClick={() => open(call)}>
          {name}
        </button>
      )}{' '}
    </>
  );
}

/**
 * Shows a workbench's output, except for errors and the comparison table, which appear elsewhere on the page.
 */
export function AllOutput({ outputs, open }: Opener & { readonly outputs: readonly ProgramOutput[] }): VNode {
  const logs = outputs.filter((output) => output.kind === 'log');
  const omitted = Number(logs.at(-1)?.omitted ?? 0);
  const messages = logs.flatMap(({ text, call, omitted }) =>
    omitted ? [] : { text, label: call && <Caller call={call} open={open} /> },
  );
  const views = outputs.filter(
    (output) => output.kind === 'view' && !(output.view.kind === 'table' && output.view.isComparison),
  );
  return (
    <div class="output">
      <LogLines messages={messages} atFirst={20} />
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
