/** Search in a dialog over the current page. It loads when a reader first opens it. */
import { mount } from '../../base/dom/mount.ts';
import { Search } from './search.tsx';

const findDialog = (): HTMLDialogElement | null => document.querySelector('dialog.search-dialog');

export function openSearch(): void {
  if (!findDialog()) addDialog();
  const dialog = findDialog();
  if (dialog?.open === false) dialog.showModal();
  const field = dialog?.querySelector('input');
  field?.focus();
  field?.select();
}

/** Mounts the dialog. It stays in the page after closing, so that it keeps its results. */
function addDialog(): void {
  // A result on this page doesn't load a new one, so links have to close the dialog too.
  const closeAfterClick = ({
    target,
    currentTarget,
  }: {
    target: unknown;
    currentTarget: HTMLDialogElement;
  }): void => {
    if (target instanceof Element && target.closest('a, dialog > button')) currentTarget.close();
  };
  mount(
    // biome-ignore lint/a11y/useKeyWithClickEvents: Enter on a link or a button is a click
    <dialog class="search-dialog" aria-label="Search" closedby="any" onClick={closeAfterClick}>
      <div class="book-search">
        <Search />
      </div>
      <button type="button">Close</button>
    </dialog>,
    (host) => document.body.append(host),
  );
}
