/** Where a click in printed code is, as an offset in the program's text. */

/** @param code has one `.line` for each line of the text, including those that are folded away */
export function offsetAt(code: Element, text: string, { target, clientX, clientY }: MouseEvent): number {
  const all = [...code.querySelectorAll('.line')];
  const line =
    (target as Element).closest('.line') ??
    all.findLast((each) => each.getClientRects().length > 0 && each.getBoundingClientRect().top <= clientY);
  if (!line) return -1;
  const lines = text.split('\n');
  const index = all.indexOf(line);
  const start = lines.slice(0, index).reduce((sum, each) => sum + each.length + 1, 0);
  const caret = caretAt(clientX, clientY);
  if (!caret || !line.contains(caret[0])) return start + (lines[index]?.length ?? 0);
  const before = document.createRange();
  before.setStart(line, 0);
  before.setEnd(...caret);
  return start + before.toString().length;
}

/** Firefox only has the first of these two functions, and Safari only the second. */
function caretAt(x: number, y: number): [Node, number] | undefined {
  const position = document.caretPositionFromPoint?.(x, y);
  if (position) return [position.offsetNode, position.offset];
  const range = (
    document as { caretRangeFromPoint?(x: number, y: number): Range | null }
  ).caretRangeFromPoint?.(x, y);
  return range ? [range.startContainer, range.startOffset] : undefined;
}
