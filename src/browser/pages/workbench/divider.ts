/** The line between the editor and the report. Dragging it, or the arrow keys, share out their height. So do the console's buttons. */

/** The editor's share of the column, in percent. The style sheet keeps both parts usable. */
const SHARE = { min: 25, max: 90, perKey: 5, nextToConsole: 30 } as const;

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
  let before: number | undefined;
  // This runs before the button's own listener, so `aria-expanded` still has its old value.
  const makeRoom = ({ target }: Event): void => {
    const button = (target as Element).closest('.console > button, .calls .title > button');
    if (!button) return;
    const now = Number(divider.ariaValueNow);
    const isOpening = button.getAttribute('aria-expanded') !== 'true';
    resize(isOpening ? Math.min(now, SHARE.nextToConsole) : (before ?? now));
    before = isOpening ? (before ?? now) : undefined;
  };
  column.addEventListener('click', makeRoom, { capture: true });
}
