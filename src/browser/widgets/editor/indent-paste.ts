/**
 * Indents code that's pasted into a Markdown code fence in a YAML file, where an unindented line would end the
 * block scalar. Returns any other pasted text unchanged.
 * @param before the file's text up to the cursor
 */
export function indentPastedCode(pasted: string, before: string): string {
  const fences = (before + pasted.split('\n', 1)[0]).match(/^ +(?=```)/gm) ?? [];
  const isInFence = fences.length % 2 === 1;
  const indent = fences.at(-1) ?? '';
  const isIndented = pasted
    .split(/\r?\n/)
    .slice(1)
    .every((line) => !line || line.startsWith(indent));
  if (!isInFence || isIndented) return pasted;
  const column = before.length - before.lastIndexOf('\n') - 1;
  return indent.slice(column) + pasted.replaceAll('\n', `\n${indent}`);
}
