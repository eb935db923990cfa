/** A "Delete all" button that asks first, in a row with other buttons. */
import type { ComponentChildren, VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

interface DeleteAllProps {
  /** The buttons to show before "Delete all". */
  readonly children: ComponentChildren;
  readonly warning: string;
  readonly onDelete: () => void;
}

export function ButtonsWithDeleteAll({ children, warning, onDelete }: DeleteAllProps): VNode {
  const [isAsking, setAsking] = useState(false);
  const opener = useRef<HTMLButtonElement>(null);
  const cancel = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => {
    if (isAsking) cancel.current?.focus();
  }, [isAsking]);
  const answer = (isConfirmed: boolean): void => {
    setAsking(false);
    opener.current?.focus();
    if (isConfirmed) onDelete();
  };
  return (
    <>
      <p class="buttons">
        {children}
        <button ref={opener} type="button" class="plain-button" onClick={() => setAsking(true)}>
          Delete all
        </button>
      </p>
      {isAsking && (
        <div class="confirm">
          <p>{warning}</p>
          <button type="button" class="plain-button" onClick={() => answer(true)}>
            Delete all now
          </button>{' '}
          <button ref={cancel} type="button" class="plain-button" onClick={() => answer(false)}>
            Cancel
          </button>
        </div>
      )}
    </>
  );
}
