/** Puts an editor into a card, and keeps it in step with the cell's text and errors. */
import { effect } from '@preact/signals';
import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { EditorModule } from '../editor/editor.ts';
import type { Cell } from './cell.ts';

interface Props {
  readonly cell: Cell;
  readonly createEditor: EditorModule['createEditor'];
  /** The reader has pressed Escape. */
  onLeave(): void;
}

export function EditorPane({ cell, createEditor, onLeave }: Props): VNode {
  const parent = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    let isShowing = false;
    const { scrollX, scrollY } = window;
    const editor = createEditor({
      parent: parent.current as HTMLElement,
      file: cell.file,
      value: cell.openText.peek(),
      label: `Editor for ${cell.file}`,
      // An editor can't be changed while it reports a change, and a new text may fold or color it.
      onChange: () => isShowing || queueMicrotask(() => cell.type(editor.value)),
      onTypeProblem: (problem) => (cell.typeProblem.value = problem),
      onRun: () => void cell.run(),
      onLeave,
    });
    cell.editor.value = editor;
    const stops = [
      cell.openText.subscribe((text) => {
        isShowing = true;
        if (editor.value !== text) editor.setValue(text);
        isShowing = false;
      }),
      // After the text, because these count its lines.
      effect(() => editor.showOnly(cell.inView.value)),
      effect(() => editor.highlight(cell.settings.value)),
      effect(() => editor.mark(cell.errors)),
    ];
    // At once, so that no key gets lost.
    const before = cell.openText
      .peek()
      .slice(0, cell.cursor ?? 0)
      .split('\n');
    editor.reveal(Math.max(cell.inView.peek()[0], before.length), (before.at(-1)?.length ?? 0) + 1);
    scrollTo(scrollX, scrollY);
    void cell.store.runtimes.warmParser().catch(console.warn);
    return () => {
      for (const stop of stops) stop();
      editor.dispose();
      cell.typeProblem.value = undefined;
      parent.current?.replaceChildren();
    };
  }, [createEditor, cell.file]);
  return (
    <div
      ref={parent}
      class="editor"
      data-part="editor"
      onPasteCapture={(event) => pasteWholeProgram(event, cell)}
    />
  );
}

/** Select All leaves out the folded lines, so a pasted program would otherwise end up between them. */
function pasteWholeProgram(event: ClipboardEvent, cell: Cell): void {
  const text = event.clipboardData?.getData('text/plain') ?? '';
  const [first, last] = cell.inView.peek();
  const isFolded = last - first + 1 < cell.openText.peek().split('\n').length;
  if (!isFolded || !/^\s?import [^;]*\bCluster\b/m.test(text) || !text.includes('new Cluster(')) return;
  event.preventDefault();
  event.stopPropagation();
  // This ends the selection, which the next key would replace.
  cell.editor.peek()?.reveal(first, 1);
  cell.type(text.replace(/\r\n?/g, '\n').trim());
}
