import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { copyText } from '../../../browser/base/dom/copy-text.ts';

interface CopyProps {
  readonly label: string;
  readonly isDisabled?: boolean;
  /** The values that the text depends on. When one changes, the message from the last copy is cleared. */
  readonly sources: readonly unknown[];
  /** Returns the text to copy, and a sentence that tells the reader what it contains. */
  copy(): Promise<{ text: string; words: string }>;
}

const SHOWN_MS = 9_000;

/**
 * A button that copies text to the clipboard. If the browser doesn't allow that, it shows the text instead.
 */
export function CopyButton({ label, copy, sources, isDisabled }: CopyProps): ComponentChildren {
  const [feedback, setFeedback] = useState<{ words: string; text?: string }>();
  useEffect(() => {
    const timer = feedback && !feedback.text ? setTimeout(() => setFeedback(undefined), SHOWN_MS) : undefined;
    return () => clearTimeout(timer);
  }, [feedback]);
  useEffect(() => setFeedback(undefined), sources);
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
        onClick={() => press().then(setFeedback, ({ message }: Error) => setFeedback({ words: message }))}
      >
        {label}
      </button>
      <span aria-live="polite" aria-atomic="true">
        {feedback?.words}
        {feedback?.text && (
          <textarea
            readOnly
            aria-label={label}
            value={feedback.text}
            onFocus={({ currentTarget }) => currentTarget.select()}
            onBlur={() => setFeedback(undefined)}
          />
        )}
      </span>
    </span>
  );
}
