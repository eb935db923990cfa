/**
 * The splitter between the editor and the challenges. Dragging it or pressing the arrow keys resizes them.
 */

/**
 * The limits and the arrow-key step for the editor's height, in percent of the column. The style sheet also
 * enforces minimum heights.
 */
const SHARE = { min: 25, max: 90, perKey: 5 } as const;

export function connectDivider(divider: HTMLElement): void {
  const column = divider.parentElement as HTMLElement;
  const shareAt = (y: number): number => {
    const { top, height } = column.getBoundingClientRect();
    return (100 * (y - top)) / height;
  };
  const resize = (wanted: number): void => {
    const share = Math.min(SHARE.max, Math.max(SHARE.min, wanted));
    column.style.setProperty('--report-block', `${100 - share}%`);
    divider.ariaValueNow = `${Math.round(share)}`;
  };
  divider.addEventListener('pointerdown', ({ pointerId }) => divider.setPointerCapture(pointerId));
  divider.addEventListener('pointermove', ({ pointerId, clientY }) => {
    if (divider.hasPointerCapture(pointerId)) resize(shareAt(clientY));
  });
  divider.addEventListener('keydown', (event) => {
    const [now, { min, max, perKey }] = [Number(divider.ariaValueNow), SHARE];
    const wanted = { ArrowUp: now - perKey, ArrowDown: now + perKey, Home: min, End: max }[event.key];
    if (wanted === undefined) return;
    event.preventDefault();
    resize(wanted);
  });
}
