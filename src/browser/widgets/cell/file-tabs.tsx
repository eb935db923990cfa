/**
 * Draws a card's file tabs, or just the name if there's one file. The tabs share one Tab stop, and arrow keys
 * switch between them.
 */
import type { VNode } from 'preact';
import type { Cell } from './cell.ts';
import { fileNameOf, shownTabs, tabsOf } from './source.ts';

const moves: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

export interface FileTabsProps {
  readonly cell: Cell;
  /** The files whose tabs are hidden. */
  readonly folded?: readonly string[];
  /** Returns a short note to show below a tab's name. */
  readonly noteOn?: (tab: string) => string;
}

export function FileTabs({ cell, folded, noteOn }: FileTabsProps): VNode {
  const [files, originals] = [
    tabsOf(cell.source, cell.text.value),
    tabsOf(cell.source, cell.source.original),
  ];
  const open = fileNameOf(cell.tabs.file);
  const names = shownTabs(cell.source, cell.text.value, open).filter((name) => !folded?.includes(name));
  if (names.length === 1 && !folded) return <div class="file">{open}</div>;
  const move = ({ key, currentTarget }: KeyboardEvent): void => {
    if (!moves[key]) return;
    const index = (names.indexOf(open) + moves[key] + names.length) % names.length;
    cell.tabs.pick(names[index]);
    (currentTarget as HTMLElement).querySelectorAll('button')[index]?.focus();
  };
  const pick = (name: string, event: MouseEvent): void => {
    cell.tabs.pick(name);
    // Focus the editor after a mouse click, so that Ctrl+Z applies to this file. On a touch screen, that
    // would open the keyboard.
    if (event.detail > 0 && cell.editors.pane.peek() && !matchMedia('(pointer: coarse)').matches)
      void cell.editors.open();
  };
  return (
    <div class="file-tabs" role="tablist" aria-label="Files" onKeyDown={move}>
      {names.map((name) => (
        <button
          key={name}
          type="button"
          role="tab"
          data-tab={name}
          translate={false}
          aria-selected={name === open}
          tabIndex={name === open ? 0 : -1}
          title={files[name] === originals[name] ? undefined : 'Changed'}
          onClick={(event) => pick(name, event)}
        >
          {name}
          {noteOn && <small> {noteOn(name)}</small>}
        </button>
      ))}
    </div>
  );
}
