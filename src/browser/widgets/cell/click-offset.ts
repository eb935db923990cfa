/**
 * Converts a click or a selection in a card's static code to offsets in the program's text. The HTML has one
 * `.line` element for each line of the text, including folded lines.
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

/**
 * Returns the selection's offsets, or undefined if it's empty or starts outside the code. It may end anywhere
 * on the page.
 */
export function selectedOffsets(code: Element, text: string): [anchor: number, head: number] | undefined {
  const { anchorNode, anchorOffset = 0, focusNode, focusOffset = 0, isCollapsed } = getSelection() ?? {};
  if (isCollapsed || !anchorNode || !focusNode || !code.contains(anchorNode)) return undefined;
  return [offsetOf(code, text, anchorNode, anchorOffset), offsetOf(code, text, focusNode, focusOffset)];
}

/**
 * Converts a DOM position to a text offset. This works because the markup for line wrapping adds no
 * characters.
 */
function offsetOf(code: Element, text: string, node: Node, offset: number): number {
  const before = document.createRange();
  before.setStart(code, 0);
  before.setEnd(node, offset);
  return Math.min(text.length, before.toString().length);
}

/**
 * Returns the DOM position at a point. Firefox only has `caretPositionFromPoint`, and Safari only
 * `caretRangeFromPoint`.
 */
function caretAt(x: number, y: number): [Node, number] | undefined {
  const position = document.caretPositionFromPoint?.(x, y);
  if (position) return [position.offsetNode, position.offset];
  const range = (
    document as { caretRangeFromPoint?(x: number, y: number): Range | null }
  ).caretRangeFromPoint?.(x, y);
  return range ? [range.startContainer, range.startOffset] : undefined;
}
