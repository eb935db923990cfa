/** Says at the top of the window that a newer book is saved, because few readers get as far as the footer. */
import './new-edition.css';
import { mount } from '../../base/dom/mount.ts';
import { openNewEdition } from './offline.ts';

/** Returns a function that removes the message. */
export function offerNewEdition(words: string): () => void {
  const remove = mount(
    <p class="new-edition" role="status">
      {words}.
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
