/**
 * A program's code until its editor has loaded. A click or a key loads the editor. In the meantime, an unseen text
 * field has the selection and takes the keys. That field also opens a phone's keyboard, which only a tap can do.
 */

import type { VNode } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { fileIn, isYaml } from '../../../runtime/card-text.ts';
import { spansOf } from '../../base/code/spans.ts';
import type { Cell } from './cell.ts';
import { offsetAt, selectedOffsets } from './click-offset.ts';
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
  const hasSelected = useRef(false);
  const [selected, setSelected] = useState<readonly [number, number]>([0, 0]);
  const [clickedAt, setClickedAt] = useState<number>();
  const text = cell.tabs.openText.value;
  const lines = text.split('\n', cell.tabs.open.value && isYaml(cell.tabs.file) ? YAML_LINES_MAX : undefined);
  const inView = cell.tabs.inView.value;
  const [wrong, settings] = [cell.errors.map(({ line }) => line), cell.settings.value];
  // A run's result usually leaves the code as it is.
  const code = useMemo(
    () => (
      <CodeLines
        lines={lines}
        original={fileIn(cell.source.original, cell.tabs.open.value) ?? ''}
        language={isYaml(cell.tabs.file) ? 'yaml' : 'ts'}
        colors={colors}
        wrong={wrong}
        marks={[
          ...settings.map((span) => ({ ...span, class: 'setting' })),
          ...spansOf(text, selected).map((span) => ({ ...span, class: 'selected' })),
        ]}
        inView={inView}
      />
    ),
    [text, settings, inView, colors, wrong.join(), selected.join()],
  );
  useLayoutEffect(() => {
    const box = field.current?.previousElementSibling;
    const { tab, edits } = cell.source;
    const at = tab === cell.tabs.file && isYaml(tab) ? text.indexOf(edits?.[0]?.[0] ?? '') : 0;
    // If the card's YAML file has to scroll, it opens with the suggested change in the middle.
    const share = at > 0 && text.slice(0, at).split('\n').length / lines.length;
    const top =
      cell.tabs.scrollTops.get(cell.tabs.file) ??
      (share && box && share * box.scrollHeight - box.clientHeight / 2);
    if (top) box?.scrollTo(0, top);
    // The files of "Your cluster" are longer than their pane, so the keyboard has to be able to scroll them.
    if (cell.source.firstFile) box?.setAttribute('tabindex', '0');
  }, []);

  const showSelection = (): void =>
    setSelected([field.current?.selectionStart ?? 0, field.current?.selectionEnd ?? 0]);
  const open = (): void => {
    if (isOpening.current || !field.current) return;
    isOpening.current = true;
    cell.editors.opening = { text, field: field.current };
    void cell.editors.load().finally(() => {
      isOpening.current = false;
    });
  };
  /** The folded lines can't be selected, or the next key would delete them. */
  const select = (anchor: number, head = anchor): void => {
    const start = lines.slice(0, inView[0] - 1).reduce((sum, line) => sum + line.length + 1, 0);
    const end = text.split('\n', inView[1]).join('\n').length;
    const [from = 0, to = 0] = [anchor, head].map((at) => Math.min(end, Math.max(start, at)));
    field.current?.setSelectionRange(
      Math.min(from, to),
      Math.max(from, to),
      to < from ? 'backward' : 'forward',
    );
    showSelection();
  };
  const openAt = (anchor: number, head?: number): void => {
    getSelection()?.removeAllRanges();
    field.current?.focus({ preventScroll: true });
    select(anchor, head);
    open();
  };

  // A drag may end outside the code, so there's no click.
  const onMouseDown = ({ button, clientY, currentTarget }: MouseEvent): void => {
    if (button !== 0) return;
    // The browser keeps the field's cursor in view, so the field shrinks to the line that was clicked.
    const { top } = (currentTarget as Element).getBoundingClientRect();
    setClickedAt(clientY - top);
    cell.editors.released = new Promise((resolve) => {
      const listening = new AbortController();
      const release = (): void => {
        listening.abort();
        const offsets = selectedOffsets(currentTarget as Element, text);
        hasSelected.current = offsets !== undefined;
        if (offsets) openAt(...offsets);
        // The click comes first.
        setTimeout(resolve);
      };
      for (const name of ['mouseup', 'dragend']) addEventListener(name, release, listening);
    });
  };
  const onClick = (event: MouseEvent): void => {
    if (hasSelected.current) return;
    const offset = offsetAt(event.currentTarget as Element, text, event);
    openAt(event.shiftKey && isOpening.current ? selected[0] : offset, offset);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, shiftKey, ctrlKey, metaKey } = event;
    if (MODIFIERS.test(key) || (key === 'Enter' && (shiftKey || ctrlKey || metaKey))) return;
    const selectsAll = /^a$/i.test(key) && (ctrlKey || metaKey);
    if (selectsAll) select(0, text.length);
    // After Tab, Enter only opens the editor.
    if (selectsAll || (key === 'Enter' && !isOpening.current)) event.preventDefault();
    open();
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions lint/a11y/useKeyWithClickEvents: the keyboard has the field
    <div
      class="code"
      data-part="code"
      onMouseDown={onMouseDown}
      onClick={onClick}
      onPointerEnter={({ pointerType }) => pointerType === 'mouse' && cell.editors.warm()}
    >
      {code}
      <textarea
        ref={field}
        aria-label={`Edit ${cell.tabs.file}`}
        autocapitalize="off"
        autoCorrect="off"
        spellcheck={false}
        style={
          clickedAt === undefined ? {} : { insetBlockStart: `calc(${clickedAt}px - 0.5lh)`, blockSize: '1lh' }
        }
        value={text}
        onFocus={() => isOpening.current || select(0)}
        onKeyDown={onKeyDown}
        onKeyUp={showSelection}
        onInput={({ currentTarget }) => {
          showSelection();
          cell.type(currentTarget.value);
        }}
      />
    </div>
  );
}
