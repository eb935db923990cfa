/** Keeps names and flags on one line. A browser would otherwise break them after any hyphen. */
import type { VNode } from 'preact';

/** The longest word that's kept whole. Longer ones wouldn't fit on a phone, so they may break at a hyphen. */
const WORD_CHARS_MAX = 40;

export function WholeWords({ text }: { readonly text: string }): VNode {
  const parts: (string | VNode)[] = [];
  let end = 0;
  for (const { 0: word, index } of text.matchAll(/\S+/g)) {
    if (word.length > WORD_CHARS_MAX || !/-./.test(word)) continue;
    parts.push(text.slice(end, index), <span class="unbroken">{word}</span>);
    end = index + word.length;
  }
  return <>{[...parts, text.slice(end)]}</>;
}
