/** Lets the instructor edit the projector's code on their own screen, so that they can face the room. */
import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { SlideView } from '../slides/slide-view.tsx';
import type { TeachingSession } from './teaching.tsx';

export function EditCode({ teaching }: { readonly teaching: TeachingSession }): VNode {
  const [isOpen, setIsOpen] = useState(false);
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), [isOpen]);
  return (
    <div>
      <button type="button" class="main-button" onClick={() => setIsOpen(true)}>
        Edit the code here
      </button>
      {isOpen && (
        <dialog ref={dialog} class="edit-code" aria-label="Edit the code" onClose={() => setIsOpen(false)}>
          <form method="dialog">
            <p>The projector follows your edits. They last until you start over.</p>
            <button type="submit">Back to the notes</button>
          </form>
          <SlideView {...teaching.slideProps(false)} />
        </dialog>
      )}
    </div>
  );
}
