/**
 * A program's code until its editor has loaded. A click or a key loads the editor, and what the reader types in the
 * meantime goes into an unseen text field. That field also opens a phone's keyboard, which only a tap can do.
 */

import type { VNode } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import { fileIn, isYaml } from '../../../runtime/card-text.ts';
import type { Cell } from './cell.ts';
import { offsetAt } from './click-offset.ts';
import { CodeLines, type Colors } from './code-lines.tsx';

interface Props {
  readonly cell: Cell;
  readonly colors: Colors;
}

/** Drawing a whole export of a cluster would take seconds. The editor has all of its lines. */
const YAML_LINES_MAX = 1_000;
const MODIFIERS = /^(?:Tab|Shift|Control|Alt|Meta|Escape|CapsLock)$/;

export function PrintedCode({ cell, colors }: Props): VNode {
  const field = useRef<HTMLTextAreaElement>(null);
  const isOpening = useRef(false);
  const text = cell.openText.value;
  const lines = text.split('\n', cell.tab.value ? YAML_LINES_MAX : undefined);
  const inView = cell.inView.value;
  const [wrong, settings] = [cell.errors.map(({ line }) => line), cell.settings.value];
  // A run's result usually leaves the code as it is.
  const code = useMemo(
    () => (
      <CodeLines
        lines={lines}
        original={fileIn(cell.source.original, cell.tab.value) ?? ''}
        language={isYaml(cell.file) ? 'yaml' : 'ts'}
        colors={colors}
        wrong={wrong}
        settings={settings}
        inView={inView}
      />
    ),
    [text, settings, inView, colors, wrong.join()],
  );

  const noteCursor = (): void => {
    cell.cursor = field.current?.selectionEnd;
  };
  const open = (): void => {
    noteCursor();
    if (isOpening.current) return;
    isOpening.current = true;
    void cell.loadEditor().finally(() => {
      isOpening.current = false;
    });
  };
  const moveTo = (offset: number): void => field.current?.setSelectionRange(offset, offset);
  const firstInView = lines.slice(0, inView[0] - 1).reduce((sum, line) => sum + line.length + 1, 0);

  const onClick = (event: MouseEvent): void => {
    if (getSelection()?.isCollapsed === false) return;
    const offset = offsetAt(event.currentTarget as Element, text, event);
    field.current?.focus({ preventScroll: true });
    moveTo(Math.max(firstInView, offset));
    open();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const isRun = event.key === 'Enter' && (event.shiftKey || event.ctrlKey || event.metaKey);
    if (MODIFIERS.test(event.key) || isRun) return;
    // After Tab, Enter only opens the editor.
    if (event.key === 'Enter' && !isOpening.current) event.preventDefault();
    open();
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions lint/a11y/useKeyWithClickEvents: the keyboard has the field
    <div
      class="code"
      data-part="code"
      onClick={onClick}
      onPointerEnter={({ pointerType }) => pointerType === 'mouse' && cell.warmEditor()}
    >
      {code}
      <textarea
        ref={field}
        aria-label={`Edit ${cell.file}`}
        autocapitalize="off"
        autoCorrect="off"
        spellcheck={false}
        value={text}
        onFocus={() => isOpening.current || moveTo(firstInView)}
        onKeyDown={onKeyDown}
        onKeyUp={noteCursor}
        onInput={({ currentTarget }) => {
          noteCursor();
          cell.type(currentTarget.value);
        }}
      />
    </div>
  );
}
