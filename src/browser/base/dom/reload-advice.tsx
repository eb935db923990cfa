/** Keeps a message from advising a reload while an edit is unsaved. The advice must be a sentence of its own. */
import type { VNode } from 'preact';
import { isReloadSafe } from './unsaved-edits.ts';

const RELOAD_SENTENCE = /( [^.]*\breload the page\.)/;

/** Draws a message. Its advice goes and comes back as the edits' state changes. */
export const SafeAdvice = ({ of }: { readonly of: string }): VNode => (
  <>
    {of.split(RELOAD_SENTENCE).map((part, at) =>
      at % 2 === 1 ? (
        <span key={at} class="if-saved">
          {part}
        </span>
      ) : (
        part
      ),
    )}
  </>
);

/** Returns a message for a single use, such as an announcement. */
export const withSafeAdvice = (message: string): string =>
  isReloadSafe() ? message : message.replace(RELOAD_SENTENCE, '');
