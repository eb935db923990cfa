/** A command's output. Tables keep their columns and scroll sideways, and repeated lines are folded. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { WholeWords } from '../../pictures/output/whole-words.tsx';
import type { CommandEntry } from '../../state/terminal/log.ts';
import { lastFrame } from '../../state/terminal/watch-frames.ts';
import { type FittingLine, indentOf, isLongValue, layOutLines } from './fitting-lines.ts';
import { splitAtRepeats } from './repeats.ts';

/** More lines than this are shown as plain text, because an element for each would take too long. */
const FITTING_LINES_MAX = 2_000;

export function CommandOutput({ entry }: { readonly entry: CommandEntry }): ComponentChildren {
  const { text, exitCode, signs = [] } = entry.printed.value;
  const element = useRef<HTMLDivElement>(null);
  // Make overflowing output focusable, so that it can be scrolled with the keyboard.
  useLayoutEffect(() => {
    const answer = element.current;
    if (answer && answer.scrollWidth > answer.clientWidth) answer.tabIndex = 0;
  }, [text]);
  const frame = lastFrame(entry.line, text);
  const lines = text === '' ? [] : (frame ?? text).trimEnd().split('\n');
  // Drop a running container's trailing prompt, because the input line below already shows it.
  if (exitCode === undefined && signs.includes(lines.at(-1) ?? '')) lines.pop();
  return (
    <div class="answer" data-exit-code={exitCode} aria-live={frame ? 'off' : undefined} ref={element}>
      {text === '' && exitCode === undefined
        ? '…'
        : splitAtRepeats(lines).map(({ lines, isRepeat }, index) =>
            isRepeat ? (
              <Repeats key={index} lines={lines} />
            ) : (
              <Lines key={index} lines={lines} signs={signs} />
            ),
          )}
    </div>
  );
}

function Repeats({ lines }: { readonly lines: readonly string[] }): ComponentChildren {
  const isOpen = useSignal(false);
  return (
    <details aria-live="off" onToggle={({ currentTarget }) => (isOpen.value = currentTarget.open)}>
      <summary>{lines.length} more lines like these</summary>
      {isOpen.value && <Lines lines={lines} signs={[]} />}
    </details>
  );
}

interface LinesProps {
  readonly lines: readonly string[];
  readonly signs: readonly string[];
}

function Lines({ lines, signs }: LinesProps): ComponentChildren {
  const text = lines.join('\n');
  if (lines.length > FITTING_LINES_MAX) return <div>{text}</div>;
  const isTyped = (line: string): boolean => signs.some((sign) => line.startsWith(`${sign} `));
  return layOutLines(text, isTyped).map((line, index) => (
    <OutputLine
      key={index}
      line={line}
      isTyped={isTyped(line.cells[0] ?? '')}
      isLast={index === lines.length - 1}
    />
  ));
}

interface LineProps {
  readonly line: FittingLine;
  readonly isTyped: boolean;
  readonly isLast: boolean;
}

function OutputLine({ line: { cells, columns }, isTyped, isLast }: LineProps): ComponentChildren {
  const [first = ''] = cells;
  const indent = indentOf(first);
  const kind = isTyped ? 'line typed' : cells.length > 1 || isLongValue(first) ? 'line row' : 'line';
  return (
    <span class={kind} style={{ '--indent': indent, '--last-column': cells.slice(0, -1).join('').length }}>
      {cells.length > 1 ? (
        cells.map((text, at) => (
          <span key={at} class="cell" style={{ '--narrow': columns[at]?.narrow }}>
            {text}
          </span>
        ))
      ) : (
        <>
          {indent > 0 && <span class="indent">{first.slice(0, indent)}</span>}
          <WholeWords text={first.slice(indent)} />
        </>
      )}
      {!isLast && '\n'}
    </span>
  );
}
