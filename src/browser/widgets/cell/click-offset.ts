/**
 * Where a click or a selection in printed code is, as offsets in the program's text. The code has one `.line` for each
 * line of the text, including those that are folded away.
 */

export function offsetAt(code: Element, text: string, { target, clientX, clientY }: MouseEvent): number {
  const line =
    (target as Element).closest('.line') ??
    [...code.querySelectorAll('.line')].findLast(
      (each) => each.getClientRects().length > 0 && each.getBoundingClientRect().top <= clientY,
    );
  if (!line) return -1;
  const caret = caretAt(clientX, clientY);
  return caret && line.contains(caret[0])
    ? offsetOf(code, text, ...caret)
    : offsetOf(code, text, line, line.childNodes.length);
}

/** Undefined unless the selection starts in the code. It may end anywhere on the page. */
export function selectedOffsets(code: Element, text: string): [anchor: number, head: number] | undefined {
  const { anchorNode, anchorOffset = 0, focusNode, focusOffset = 0, isCollapsed } = getSelection() ?? {};
  if (isCollapsed || !anchorNode || !focusNode || !code.contains(anchorNode)) return undefined;
  return [offsetOf(code, text, anchorNode, anchorOffset), offsetOf(code, text, focusNode, focusOffset)];
}

/** Lines wrap with invisible elements, so the code's text is the program's. */
function offsetOf(code: Element, text: string, node: Node, offset: number): number {
  const before = document.createRange();
  before.setStart(code, 0);
  before.setEnd(node, offset);
  return Math.min(text.length, before.toString().length);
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
