/**
 * A banner that announces a new version of the book. The footer says so too, but few readers scroll that far.
 */
import { mount } from '../../base/dom/mount.ts';
import { openNewEdition } from './offline.ts';

/** Shows the banner, and returns a function that removes it. */
export function offerNewEdition(message: string): () => void {
  const remove = mount(
    <p class="page-banner" aria-live="polite" aria-atomic="true">
      {message}.
      <button type="button" class="plain-button" onClick={() => void openNewEdition()}>
        Update
      </button>
      <button type="button" class="plain-button" onClick={() => remove()}>
        Later
      </button>
    </p>,
    (host) => document.querySelector('.skip')?.after(host),
  );
  return remove;
}
