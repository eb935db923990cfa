/** Names the file of a downloaded agenda. */
import type { BookAgenda } from './catalog.ts';

/** Keeps a name within the 255 bytes that most file systems allow. */
const STEM_CHARS_MAX = 60;

/**
 * Returns the file's name without its extension: `hands-on` for the book's agenda, `hands-on-edited` after an
 * edit, and `fridays-class` once the agenda has its own title.
 */
export function chooseFileStem(original: BookAgenda, text: string, title: string = original.title): string {
  if (text === original.text) return original.id;
  const words =
    title
      .toLowerCase()
      .replace(/['’]/g, '')
      .match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
  const stem = [...words.join('-')].slice(0, STEM_CHARS_MAX).join('');
  return stem && stem !== original.id && title !== original.title ? stem : `${original.id}-edited`;
}
