/**
 * A banner that announces a new version of the book. The footer says so too, but few readers scroll that far.
 */
import './new-edition.css';
import { mount } from '../../base/dom/mount.ts';
import { openNewEdition } from './offline.ts';

/** Shows the banner, and returns a function that removes it. */
export function offerNewEdition(message: string): () => void {
  const remove = mount(
    <p class="new-edition" aria-live="polite" aria-atomic="true">
      {message}.
      <button type="button" onClick={() => void openNewEdition()}>
        Update
      </button>
      <button type="button" onClick={() => remove()}>
        Later
      </button>
    </p>,
    (host) => document.querySelector('.skip')?.after(host),
  );
  return remove;
}
