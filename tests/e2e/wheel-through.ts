/** Checks that a reader with a mouse wheel sees every stop of a step's picture. */

/**
 * Scrolls through a step one wheel notch at a time, and reports each paragraph whose stop the picture skips.
 * Run it in the page, with reduced motion. It dispatches scroll events itself, because waiting for frames
 * would take seconds.
 */
export async function wheelThrough(): Promise<string[]> {
  const NOTCH = 100;
  const clock = (): Element | null => document.querySelector('#picture .clock-bar');
  const scroll = async (top: number): Promise<void> => {
    scrollTo({ top, behavior: 'instant' });
    dispatchEvent(new Event('scroll'));
    // Preact draws in a microtask.
    await Promise.resolve();
  };

  await scroll(0);
  const faults: string[] = [];
  if (clock()?.ariaValueNow !== '0') faults.push(`It opens on “${clock()?.ariaValueText}”.`);
  if (!document.querySelector('.close-up-name[data-run=book]')) faults.push('It opens on a what-if.');

  const cues = [...document.querySelectorAll<HTMLElement>('.lesson [data-cue]')];
  const missed = new Set(cues.filter((cue) => cue.checkVisibility()));
  if (missed.size === 0) faults.push('No paragraph has a mark.');
  const end = document.getElementById('try-it')?.getBoundingClientRect().top ?? 0;
  for (let top = NOTCH; top < end && missed.size > 0; top += NOTCH) {
    await scroll(top);
    const cue = document.querySelector<HTMLElement>('[data-followed]');
    if (cue && cue.dataset['cue'] === clock()?.ariaValueText) missed.delete(cue);
  }
  await scroll(0);
  return [...faults, ...[...missed].map((cue) => `It misses “${cue.dataset['cue']}”.`)];
}
