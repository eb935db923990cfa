/** The share of a line's height, at its top and at its bottom, that has no letters. */
const BLANK_SHARE = 0.12;

/** Clips a chapter's log to the lines that fit completely. CSS can't, because the lines differ in height. */
export function hideCutLines(terminal: Element): void {
  const clip = (): void => {
    const log = terminal.querySelector<HTMLElement>('.chapter-log');
    if (!log) return;
    const { top, bottom, height } = log.getBoundingClientRect();
    const text = document.createRange();
    text.selectNodeContents(log);
    const events = [...log.querySelectorAll('.write')].map((event) => event.getBoundingClientRect());
    // The range also has a rectangle for the whole sheet.
    const lines = [...text.getClientRects(), ...events].filter((line) => line.height < height);
    const linesCutAt = (edge: number): DOMRect[] =>
      lines.filter((line) => Math.min(edge - line.top, line.bottom - edge) > BLANK_SHARE * line.height);
    const above = Math.max(0, ...linesCutAt(top).map((line) => line.bottom - top));
    const below = Math.max(0, ...linesCutAt(bottom).map((line) => bottom - line.top));
    log.style.clipPath = `inset(${above}px 0 ${below}px)`;
  };
  new MutationObserver(clip).observe(terminal, { childList: true, characterData: true, subtree: true });
  new ResizeObserver(clip).observe(terminal);
  terminal.addEventListener('scroll', clip, true);
}
