/**
 * Shows a program as static code until a click or a key has loaded its editor. Meanwhile, an invisible
 * textarea holds the selection and receives the typing. It also opens a phone's keyboard, which is only
 * possible during the tap.
 */

import type { VNode } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { fileIn, isYaml } from '../../../runtime/card-text.ts';
import { splitIntoSpans } from '../../base/code/spans.ts';
import type { Cell } from './cell.ts';
import { offsetAt, selectedOffsets } from './click-offset.ts';
import { CodeLines, type TokensByLine } from './code-lines.tsx';

interface Props {
  readonly cell: Cell;
  readonly colors: TokensByLine;
}

/**
 * The most YAML lines to draw, because a whole cluster export would take seconds. The editor shows all lines.
 */
const YAML_LINES_MAX = 1_000;
/** How many lines of YAML a step's card shows on a small laptop. */
export const YAML_LINES_IN_VIEW = 16;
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
  // Memoized, because most rerenders come from a new run result and don't change the code.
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
          ...splitIntoSpans(text, selected).map((span) => ({ ...span, class: 'selected' })),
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
    const scrollFraction = at > 0 && text.slice(0, at).split('\n').length / lines.length;
    const top =
      cell.tabs.scrollTops.get(cell.tabs.file) ??
      (scrollFraction && box && scrollFraction * box.scrollHeight - box.clientHeight / 2);
    if (top) box?.scrollTo(0, top);
    // The keyboard has to be able to scroll such a file.
    if (cell.kind.scrollsCode || (at > 0 && lines.length > YAML_LINES_IN_VIEW))
      box?.setAttribute('tabindex', '0');
    // A screen reader gets the same code from the textarea. YAML stays, because a box that scrolls can get the focus.
    else if (!isYaml(cell.tabs.file)) box?.setAttribute('aria-hidden', 'true');
  }, []);

  const showSelection = (): void =>
    setSelected([field.current?.selectionStart ?? 0, field.current?.selectionEnd ?? 0]);
  const open = (): void => {
    if (isOpening.current || !field.current || field.current.disabled) return;
    isOpening.current = true;
    cell.editors.opening = { text, field: field.current };
    void cell.editors.load().finally(() => {
      isOpening.current = false;
    });
  };
  /** Sets the selection, clamped to the visible lines so that the next keystroke can't delete folded ones. */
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

  // Handle a drag selection on mouseup, because no click fires if the drag ends outside the code.
  const onMouseDown = ({ button, clientY, currentTarget }: MouseEvent): void => {
    if (button !== 0) return;
    // Shrink the textarea to the clicked line, so that the page doesn't jump when the browser scrolls its
    // cursor into view.
    const { top } = (currentTarget as Element).getBoundingClientRect();
    setClickedAt(clientY - top);
    cell.editors.mouseReleased = new Promise((resolve) => {
      const listening = new AbortController();
      const release = (): void => {
        listening.abort();
        const offsets = selectedOffsets(currentTarget as Element, text);
        hasSelected.current = offsets !== undefined;
        if (offsets) openAt(...offsets);
        // Let the click event fire before the editor replaces this element.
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
    // The first Enter after tabbing here opens the editor without inserting a line.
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
      onPointerEnter={({ pointerType }) => pointerType === 'mouse' && cell.editors.preload()}
    >
      {code}
      <textarea
        ref={field}
        aria-label={`Edit ${cell.tabs.file}`}
        aria-description="Press Enter to open the editor. To leave the editor, press Escape and then Tab."
        autocapitalize="off"
        autoCorrect="off"
        spellcheck={false}
        style={
          clickedAt === undefined ? {} : { insetBlockStart: `calc(${clickedAt}px - 0.5lh)`, blockSize: '1lh' }
        }
        value={text}
        disabled={cell.draft.isOpening.value}
        onFocus={() => isOpening.current || select(0)}
        onKeyDown={onKeyDown}
        onKeyUp={showSelection}
        onInput={({ currentTarget }) => {
          showSelection();
          cell.applyTypedText(currentTarget.value);
        }}
      />
    </div>
  );
}
