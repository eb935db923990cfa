/**
 * The "More files" menu. It holds the files that most readers never edit, which only get a tab while open or
 * edited.
 */
import type { VNode } from 'preact';
import type { Cell } from '../../widgets/cell/cell.ts';
import { type CellSource, fileNameOf, shownTabs, tabsOf } from '../../widgets/cell/source.ts';
import { Dropdown } from './dropdown.tsx';

const MAIN_FILES: readonly string[] = ['plugin.ts', 'webhook.ts', 'policy.yaml', 'objects.yaml'];

const purposes: Readonly<Record<string, string>> = {
  'cluster.yaml': 'The nodes and Pods',
  'figures.ts': 'What else to count',
  'scheduler.yaml': 'The scheduler’s configuration',
};

export function foldedFiles(source: CellSource, text: string, open?: string): string[] {
  const files = tabsOf(source, text);
  const originals = tabsOf(source, source.original);
  return shownTabs(source, text, open).filter(
    (name) => name !== open && !MAIN_FILES.includes(name) && files[name] === originals[name],
  );
}

/**
 * Returns the names of the files in a cell's menu. Settings that the page changes by itself, such as
 * switching the webhook on, don't count as edits.
 */
export function foldedFilesOfCell({ source, text, tabs, playback }: Cell): string[] {
  const typed = playback.controls?.withQuietSettings(text.value, source.original) ?? text.value;
  return foldedFiles(source, typed, fileNameOf(tabs.file));
}

export function MoreFiles({ cell }: { readonly cell: Cell }): VNode | null {
  const names = foldedFilesOfCell(cell);
  if (names.length === 0) return null;
  const open = (name: string): void => {
    cell.tabs.pick(name);
    // Move the focus to the new tab, because the menu disappears if this was its last file.
    requestAnimationFrame(() => document.querySelector<HTMLElement>(`[data-tab="${name}"]`)?.focus());
  };
  return (
    <Dropdown class="more-files" label="More files">
      {names.map((name) => (
        <button key={name} type="button" onClick={() => open(name)}>
          <span translate={false}>{name}</span>{' '}
          <small>{purposes[name] ?? 'The program that tries your rule'}</small>
        </button>
      ))}
    </Dropdown>
  );
}
