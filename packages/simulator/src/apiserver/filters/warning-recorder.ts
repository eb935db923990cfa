/** Builds the Warning headers of a response. Source: k8s.io/apiserver/pkg/endpoints/filters/warning.go. */

/** If the warnings together are longer than this, each warning is shortened to `CUT_CHARACTERS`. */
const ALL_CHARACTERS_MAX = 4096;
const CUT_CHARACTERS = 256;

/** Returns one header for each distinct warning, in the order in which they were added. */
export function warningHeaders(warnings: readonly string[]): string[] {
  const texts = [...new Set(warnings)].filter((text) => text !== '');
  const length = (text: string): number => [...text].length;
  const fits = texts.reduce((sum, text) => sum + length(text), 0) <= ALL_CHARACTERS_MAX;
  return (fits ? texts : truncate(texts)).map((text) => `299 - "${text.replace(/["\\]/g, '\\$&')}"`);
}

/** Shortens each warning. Once their total length reaches `ALL_CHARACTERS_MAX`, drops the rest. */
function truncate(texts: readonly string[]): string[] {
  const truncated: string[] = [];
  let written = 0;
  for (const text of texts) {
    if (written >= ALL_CHARACTERS_MAX) break;
    const characters = [...text].slice(0, CUT_CHARACTERS);
    truncated.push(characters.join(''));
    written += characters.length;
  }
  return truncated;
}
