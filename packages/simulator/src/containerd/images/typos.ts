/**
 * Lists the likely typos of a name: a missing letter, a doubled letter, or two swapped letters.
 * Skips short names, because changing one letter often gives another valid image name.
 */
export function typosOf(name: string): string[] {
  if (name.length < 4) return [];
  return [...name].flatMap((letter, index) => {
    const [before, after] = [name.slice(0, index), name.slice(index + 1)];
    return [
      before + after,
      before + letter + letter + after,
      before + after.slice(0, 1) + letter + after.slice(1),
    ];
  });
}
