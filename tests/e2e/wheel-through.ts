/** Checks that a reader with a mouse wheel sees every stop of a step's picture. */

/**
 * Scrolls through a step one wheel notch at a time, and reports each paragraph whose stop the picture skips.
 * It also reports if the last what-if loses its picture before the text after it has reached the middle.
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
  const openingStop = document.querySelector<HTMLElement>('one-pod-close-up')?.dataset['openingStop'];
  if (clock()?.ariaValueNow !== openingStop) faults.push(`It opens on “${clock()?.ariaValueText}”.`);
  if (!document.querySelector('.close-up-name[data-run=book]')) faults.push('It opens on a what-if.');

  const cues = [...document.querySelectorAll<HTMLElement>('.lesson [data-cue]')];
  const missed = new Set(cues.filter((cue) => cue.checkVisibility()));
  if (missed.size === 0) faults.push('No paragraph has a mark.');
  const whatIf = [...document.querySelectorAll('.lesson > .what-if')].at(-1);
  const headerBottom = document.querySelector('.bar')?.getBoundingClientRect().bottom ?? 0;
  let hasShownWhatIf = false;
  const end = document.getElementById('try-it')?.getBoundingClientRect().top ?? 0;
  for (let top = NOTCH; top < end + NOTCH; top += NOTCH) {
    await scroll(top);
    const cue = document.querySelector<HTMLElement>('[data-followed]');
    if (cue && cue.dataset['cue'] === clock()?.ariaValueText) missed.delete(cue);
    const name = document.querySelector('.close-up-name p')?.textContent;
    const answerTop = whatIf?.querySelector('.told')?.getBoundingClientRect().top ?? 0;
    const answerBottom = whatIf?.getBoundingClientRect().bottom ?? 0;
    if (name === whatIf?.ariaLabel) hasShownWhatIf = true;
    else if (hasShownWhatIf && answerTop >= headerBottom && answerBottom > innerHeight / 2)
      faults.push(`The last answer is next to “${name}”.`);
  }
  if (whatIf && !hasShownWhatIf) faults.push('It misses the last what-if.');
  if (!document.querySelector('.close-up-name[data-run=book]')) faults.push('The card has a what-if.');
  await scroll(0);
  return [...faults, ...[...missed].map((cue) => `It misses “${cue.dataset['cue']}”.`)];
}

/**
 * Scrolls through a step in turns of 400 px, from starting points that are `spacing` px apart. Reports each answer
 * that's revealed without its experiment in the picture, or whose experiment only shows after its first line has
 * left the screen.
 */
export async function wheelBriskly(spacing: number): Promise<string[]> {
  const TURN = 400;
  const faults = new Set<string>();
  const whatIfs = [...document.querySelectorAll('.lesson > .what-if')];
  const headerBottom = document.querySelector('.bar')?.getBoundingClientRect().bottom ?? 0;
  const end = scrollY + (document.getElementById('try-it')?.getBoundingClientRect().top ?? 0);
  for (let start = 0; start < TURN; start += spacing) {
    for (const whatIf of whatIfs) whatIf.classList.remove('revealed');
    const unseen = new Set(whatIfs);
    for (let top = start - TURN; top < end + TURN; top += TURN) {
      scrollTo({ top, behavior: 'instant' });
      dispatchEvent(new Event('scroll'));
      await Promise.resolve();
      const name = document.querySelector('.close-up-name p')?.textContent;
      for (const whatIf of unseen) {
        const answerTop = whatIf.querySelector('.told')?.getBoundingClientRect().top ?? 0;
        if (name === whatIf.ariaLabel && answerTop > headerBottom - 16) unseen.delete(whatIf);
        else if (top > 0 && whatIf.matches('.revealed'))
          faults.add(`“${whatIf.ariaLabel}” is revealed next to “${name}”.`);
      }
    }
    for (const { ariaLabel } of unseen) faults.add(`From ${start} px, it misses “${ariaLabel}”.`);
  }
  scrollTo({ top: 0, behavior: 'instant' });
  return [...faults];
}
