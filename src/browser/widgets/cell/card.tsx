/** A program's card: its code or editor, the buttons, and the result. */
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Cell } from './cell.ts';
import { CodeLines, type Colors } from './code-lines.tsx';
import { EditorPane } from './editor-pane.tsx';
import { NoticeList } from './notices.tsx';
import { runCell } from './run-cell.ts';
import { fileNameOf } from './source.ts';

interface Props {
  readonly cell: Cell;
  readonly colors: Colors;
}

export const loadResultView = () => import('./result.tsx');
const loadTools = () => import('./tools.tsx');

export function Card({ cell, colors }: Props): VNode {
  const runButton = useRef<HTMLButtonElement>(null);
  const hasTools = useSignal(false);
  const [result, createEditor, status] = [cell.result.value, cell.createEditor.value, cell.status.value];
  const results = usePart(cell, 'the output', loadResultView, !!(result ?? cell.running.value));
  const tools = usePart(cell, 'the tools', loadTools, hasTools.value);
  const { isVeiled, check } = cell.source;
  const code = <Code cell={cell} colors={colors} />;
  return (
    <>
      <NoticeList notices={cell.notices} />
      <div class={`text ${cell.isForeign.value ? 'foreign' : ''}`}>
        {!isVeiled && <div class="file">{fileNameOf(cell.file)}</div>}
        {createEditor ? (
          <EditorPane cell={cell} createEditor={createEditor} onLeave={() => runButton.current?.focus()} />
        ) : isVeiled ? (
          <details class="veil">
            <summary>Show the program (it gives the answer away)</summary>
            {code}
          </details>
        ) : (
          code
        )}
      </div>
      <div class="go">
        <button
          ref={runButton}
          type="button"
          class="run"
          data-action="run"
          title="Ctrl+Enter or ⌘↵"
          aria-keyshortcuts="Control+Enter Meta+Enter Shift+Enter"
          onClick={() => void runCell(cell)}
        >
          Run
        </button>
        {!isVeiled && (
          <button type="button" data-action="edit" onClick={() => void cell.edit()}>
            Edit
          </button>
        )}
        <Reset cell={cell} />
        <button
          type="button"
          aria-expanded={hasTools.value}
          onClick={() => (hasTools.value = !hasTools.value)}
        >
          Tools
        </button>
        {cell.running.value && (
          <button type="button" class="stop" onClick={() => cell.running.value?.abort()}>
            Stop
          </button>
        )}
        <span class="status" data-part="status" data-tone={status?.tone} role="status">
          {status?.words}
        </span>
        {check && cell.isSolved.value && <span class="solved">✓ solved</span>}
      </div>
      {hasTools.value && tools && <tools.Tools cell={cell} />}
      {cell.panel.value && <div class="panel">{cell.panel.value}</div>}
      {result && results && <results.ResultView cell={cell} result={result} />}
      {cell.checks.value.length > 0 && (
        <ul class="checks" data-part="checks" aria-label="Checks">
          {cell.checks.value.map(({ passed, words }) => (
            <li key={words} class={passed ? 'passed' : 'failed'}>
              {passed ? '✓' : '✗'} {words}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

/** A part of the card that loads when it's first needed. */
function usePart<Part>(
  cell: Cell,
  what: string,
  load: () => Promise<Part>,
  isNeeded: boolean,
): Part | undefined {
  const [part, setPart] = useState<Part>();
  useEffect(() => {
    if (isNeeded && !part) void cell.load(what, load).then(setPart);
  }, [isNeeded]);
  return part;
}

function Code({ cell, colors }: Props): VNode {
  const isUnfolded = useSignal(false);
  const { original, lines: first, rest } = cell.source;
  const lines = cell.text.value.split('\n');
  const folded = first === undefined ? [] : original.split('\n').slice(first);
  const wrong = cell.errors.map(({ line }) => line);
  // The reader's edits and errors are never folded away.
  const isFolded =
    !isUnfolded.value &&
    folded.length > 0 &&
    cell.text.value.endsWith(`\n${folded.join('\n')}`) &&
    wrong.every((line) => line <= lines.length - folded.length);
  const editAt = ({ target, currentTarget }: MouseEvent): void => {
    if (getSelection()?.isCollapsed === false) return;
    const all = [...(currentTarget as Element).querySelectorAll('.line')];
    void cell.edit(Math.max(0, all.indexOf((target as Element).closest('.line') as Element)) + 1);
  };
  return (
    <>
      {/* biome-ignore lint/a11y/noStaticElementInteractions lint/a11y/useKeyWithClickEvents: the keyboard has the Edit button */}
      <div class="code" data-part="code" onClick={editAt}>
        <CodeLines
          lines={lines}
          colors={colors}
          wrong={wrong}
          shown={lines.length - (isFolded ? folded.length : 0)}
        />
      </div>
      {isFolded && (
        <button type="button" class="fold" onClick={() => (isUnfolded.value = true)}>
          {folded.length} more lines{rest && `: ${rest}`}
        </button>
      )}
    </>
  );
}

function Reset({ cell }: Pick<Props, 'cell'>): VNode | null {
  const undoable = cell.saved.value?.undoable;
  if (!undoable && cell.text.value === cell.source.original) return null;
  return (
    <button type="button" data-action="reset" onClick={() => void cell.reset()}>
      {undoable === 'reset' ? 'Undo reset' : undoable ? 'Back to my version' : 'Reset'}
    </button>
  );
}
