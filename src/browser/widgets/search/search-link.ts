/**
 * Opens the search dialog for `/`, Ctrl+K, ⌘K and the link in the header. Without a script, the link goes to
 * the search page.
 */
import { loadForAction } from '../../base/loading/load.ts';

const link = document.querySelector<HTMLAnchorElement>('a.search');
const writing = 'input, textarea, select, [contenteditable], [role=textbox]';

async function open(): Promise<void> {
  const page = document.querySelector<HTMLInputElement>('main .book-search input');
  if (page) return page.focus();
  // From a file, only the search page can open the index.
  if (location.protocol === 'file:') return link ? location.assign(link.href) : undefined;
  (await loadForAction('the search', () => import('./search-dialog.tsx')))?.openSearch();
}

link?.addEventListener('click', (event) => {
  if (event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  void open();
});
addEventListener('keydown', (event) => {
  const shortcut = event.ctrlKey || event.metaKey ? 'k' : '/';
  if (event.key !== shortcut || event.altKey) return;
  // Editors and the terminal have their own use for both keys.
  if ((event.composedPath()[0] as Element).closest?.(writing)) return;
  event.preventDefault();
  void open();
});
