/** A close-up's "…" menu, and the action button next to it. */
import type { ComponentChildren, VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Scene } from './scene.ts';
import type { ShareResult } from './share/share-step.ts';
import { formatSubject } from './stage.tsx';

export interface MenuItem {
  readonly label: string;
  /**
   * Handles a click. Undefined disables the item. If it returns a promise, the menu stays open and shows the
   * result.
   */
  readonly press: ((figure: HTMLElement) => Promise<ShareResult> | void) | undefined;
}

interface Props {
  readonly items: readonly MenuItem[];
  /** Extra content to show below the items. */
  readonly children: ComponentChildren;
}

export function Menu({ items, children }: Props): VNode {
  const button = useRef<HTMLButtonElement>(null);
  const [isOpen, setIsOpen] = useState(false);
  const [result, setResult] = useState<ShareResult>();
  const close = (): void => {
    setIsOpen(false);
    setResult(undefined);
  };

  useEffect(() => {
    if (!isOpen) return;
    const open = new AbortController();
    const closeIfOutside = ({ target }: Event): void => {
      if (!button.current?.parentElement?.contains(target as Node)) close();
    };
    for (const type of ['pointerdown', 'focusin']) document.addEventListener(type, closeIfOutside, open);
    document.addEventListener(
      'keydown',
      ({ key }) => {
        if (key !== 'Escape') return;
        close();
        button.current?.focus();
      },
      open,
    );
    return () => open.abort();
  }, [isOpen]);

  const choose = async ({ press }: MenuItem): Promise<void> => {
    if (!press) return;
    const answer = press(button.current?.closest('figure') as HTMLElement);
    if (!answer) {
      button.current?.focus();
      return close();
    }
    setResult({ message: 'One moment…' });
    setResult(await answer);
  };

  return (
    <div class="close-up-menu">
      <button
        ref={button}
        type="button"
        aria-label="Picture menu"
        title="Picture menu"
        aria-expanded={isOpen}
        onClick={() => (isOpen ? close() : setIsOpen(true))}
      >
        <svg viewBox="0 0 16 16" aria-hidden="true">
          <path d="M3 8h0m5 0h0m5 0h0" />
        </svg>
      </button>
      {isOpen && (
        <div>
          {items.map((item) => (
            <button
              key={item.label}
              type="button"
              aria-disabled={!item.press}
              onClick={() => void choose(item)}
            >
              {item.label}
            </button>
          ))}
          {children}
          <p aria-live="polite" aria-atomic="true">
            {result?.message}
          </p>
          {result?.code && (
            <input
              readOnly
              aria-label="Code to embed"
              value={result.code}
              onFocus={({ currentTarget }) => currentTarget.select()}
            />
          )}
        </div>
      )}
    </div>
  );
}

interface SubjectsProps {
  readonly scene: Scene;
  readonly pick: ((subject: string) => void) | undefined;
}

export function SubjectPicker({ scene: { subjects, subject }, pick }: SubjectsProps): ComponentChildren {
  if (subjects.length < 2) return null;
  return (
    <label>
      What the picture shows
      <select value={subject} onChange={({ currentTarget }) => pick?.(currentTarget.value)}>
        {subjects.map((each) => (
          <option key={each} value={each}>
            {formatSubject(each)}
          </option>
        ))}
      </select>
    </label>
  );
}

/** Draws an action button. A click may remove the button, so it first moves the focus to the picture. */
export const ToolButton = ({ label, press }: { readonly label: string; press(): void }): VNode => (
  <button
    type="button"
    class="tool"
    onClick={({ currentTarget }) => {
      currentTarget.closest('figure')?.focus({ preventScroll: true });
      press();
    }}
  >
    {label}
  </button>
);
