/** The share of a line's height that's above its tallest letters. */
const BLANK_TOP = 0.12;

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
    const above = lines.map((line) => (line.top + BLANK_TOP * line.height < top ? line.bottom - top : 0));
    const below = lines.map((line) => (line.bottom > bottom + 1 ? bottom - line.top : 0));
    log.style.clipPath = `inset(${Math.max(0, ...above)}px 0 ${Math.max(0, ...below)}px)`;
  };
  new MutationObserver(clip).observe(terminal, { childList: true, characterData: true, subtree: true });
  new ResizeObserver(clip).observe(terminal);
  terminal.addEventListener('scroll', clip, true);
}
