import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { copyText } from '../../../browser/base/dom/copy-text.ts';

interface CopyProps {
  readonly label: string;
  readonly isDisabled?: boolean;
  /** What the text is made from. If one of these changes, the last copy goes away. */
  readonly sources: readonly unknown[];
  /** The text, and a sentence on what it holds. */
  copy(): Promise<{ text: string; words: string }>;
}

const SHOWN_MS = 9_000;

/** If the browser doesn't allow copying, it shows the text instead. */
export function CopyButton({ label, copy, sources, isDisabled }: CopyProps): ComponentChildren {
  const [said, setSaid] = useState<{ words: string; text?: string }>();
  useEffect(() => {
    const timer = said && !said.text ? setTimeout(() => setSaid(undefined), SHOWN_MS) : undefined;
    return () => clearTimeout(timer);
  }, [said]);
  useEffect(() => setSaid(undefined), sources);
  const press = async () => {
    const preparing = copy();
    const isCopied = await copyText(preparing.then(({ text }) => text));
    const { text, words } = await preparing;
    return isCopied ? { words: `Copied. ${words}` } : { words: `Copy this text. ${words}`, text };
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
