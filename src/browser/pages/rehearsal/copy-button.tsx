import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { copyText } from '../../base/dom/copy-text.ts';

interface CopyProps {
  readonly label: string;
  readonly isDisabled?: boolean;
  /** The text, and what to say once it's copied. */
  copy(): Promise<{ text: string; words: string }>;
}

const SHOWN_MS = 9_000;

/** If the browser doesn't allow copying, it shows the text instead. */
export function CopyButton({ label, copy, isDisabled }: CopyProps): ComponentChildren {
  const [said, setSaid] = useState<{ words: string; text?: string }>();
  useEffect(() => {
    const timer = said && !said.text ? setTimeout(() => setSaid(undefined), SHOWN_MS) : undefined;
    return () => clearTimeout(timer);
  }, [said]);
  const press = async () => {
    const preparing = copy();
    const isCopied = await copyText(preparing.then(({ text }) => text));
    const { text, words } = await preparing;
    return isCopied ? { words } : { words: 'Copy this text.', text };
  };
  return (
    <span class="copy-button">
      <button
        type="button"
        disabled={isDisabled}
        onClick={() => press().then(setSaid, ({ message }: Error) => setSaid({ words: message }))}
      >
        {label}
      </button>
      <output>
        {said?.words}
        {said?.text && (
          <textarea
            readOnly
            aria-label={label}
            value={said.text}
            onFocus={({ currentTarget }) => currentTarget.select()}
            onBlur={() => setSaid(undefined)}
          />
        )}
      </output>
    </span>
  );
}
