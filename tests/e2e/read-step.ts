/** Checks that a step's picture follows its text. */

/**
 * Scrolls through a step, presses every what-if button, and returns each mismatch between picture and text.
 * It's passed to `page.evaluate`, so it can't use anything from outside the function.
 */
export async function readStep(bookRun = 'Your nginx'): Promise<string[]> {
  const faults: string[] = [];
  const earlierRun = document.store?.latest.peek()?.id;
  const query = (selector: string): HTMLElement => document.querySelector(selector) as HTMLElement;
  const textOf = (selector: string): string => query(selector).textContent.trim();
  const frame = (): Promise<unknown> => new Promise(requestAnimationFrame);
  const expect = async (what: string, actual: () => unknown, wanted: unknown): Promise<void> => {
    // Count frames, not time, to allow for a busy machine. Animating between two stops takes up to 120.
    for (let frames = 0; actual() !== wanted && frames < 600; frames++) await frame();
    if (actual() !== wanted) faults.push(`${what}: ${actual()}, instead of ${wanted}`);
  };
  const isInView = (element: Element, owner = element): boolean => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    return bottom > top && owner.contains(document.elementFromPoint((left + right) / 2, (top + bottom) / 2));
  };
  const isPictureInView = (): boolean => {
    const { top, bottom } = query('#picture .close-up-stage').getBoundingClientRect();
    return (
      top > -1 &&
      bottom <= innerHeight &&
      isInView(query('#picture .close-up-stage'), query('one-pod-close-up'))
    );
  };
  /** Scrolls an element to the middle of the part of the screen that the picture doesn't cover. */
  const scrollToRead = async (element: Element): Promise<void> => {
    const { right, height } = query('one-pod-close-up').getBoundingClientRect();
    const box = element.getBoundingClientRect();
    const isAbove = query('one-pod-close-up').getBoundingClientRect().left < box.left + 1 && right > box.left;
    const middle = (innerHeight + (isAbove ? height : 0)) / 2;
    scrollTo({ top: Math.max(10, scrollY + (box.top + box.bottom) / 2 - middle), behavior: 'instant' });
    await frame();
    await frame();
  };
  const runName = (): string | false =>
    isInView(query('.close-up-name p'), query('one-pod-close-up')) && textOf('.close-up-name p');

  for (const part of document.querySelectorAll<HTMLElement>(
    '.lesson :is([data-cue], .ask button, .step-ending:not([data-cue] + *))',
  )) {
    const whatIf = part.closest('.what-if')?.querySelector('button');
    const element = part.dataset['cue'] ? (part.nextElementSibling as Element) : part;
    const what = `“${element.textContent.trim().slice(0, 40)}”`;
    part.closest('details')?.setAttribute('open', '');
    // An experiment keeps the picture until the reader has had a moment to see it.
    if (part.matches('.step-ending')) await new Promise((resolve) => setTimeout(resolve, 400));
    await scrollToRead(element);
    // Near the top of the page, a paragraph only triggers its stop above the middle, so scroll further.
    while (part.matches('[data-cue]:not([data-reached])') && element.getBoundingClientRect().top > 0) {
      scrollBy({ top: 30, behavior: 'instant' });
      await frame();
    }
    if (part === whatIf) part.click();
    await expect(`${what} has the run`, runName, part.closest('.what-if')?.ariaLabel ?? bookRun);
    await expect(`${what} and the picture are in view`, () => isInView(element) && isPictureInView(), true);
    if (part.dataset['cue'])
      await expect(
        `${what} has the stop`,
        () => query('#picture .clock-bar').ariaValueText,
        part.dataset['cue'],
      );
  }

  const still = new DOMParser().parseFromString(textOf('one-pod-close-up noscript'), 'text/html');
  const lastCaption = still.querySelector('.close-up-caption')?.textContent.trim();
  if (!document.querySelector('[data-cue] + .step-ending'))
    await expect('The ending has the caption', () => textOf('#picture .close-up-caption'), lastCaption);
  await expect(
    'Saved programs',
    () => JSON.parse(localStorage.getItem('one-pod.kept') ?? '{}').texts?.length ?? 0,
    0,
  );
  await expect('The run that reading started', () => document.store?.latest.peek()?.id, earlierRun);
  return faults;
}
