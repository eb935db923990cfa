/** Drives a step, a chapter or a workbench, and times each change from its input event to the painted picture. */
import type { Browser, CDPSession, Locator, Page } from '@playwright/test';
import { type Workbench, workbenchPath } from '../../src/explain/workbenches.ts';
import { openEditor } from '../e2e/cell-card.ts';

export interface Timing {
  readonly ms: number;
  /** The CPU time of the page's thread, which depends less on a busy machine. */
  readonly pageCpuMs: number;
}

export interface VisitOptions {
  readonly megabits?: number;
  /**
   * Whether the page saves the offline copy, as on a first visit. That takes seconds, so close the page
   * before timing another build.
   */
  readonly savesBook?: boolean;
}

/** How long a reader looks at the picture before the first change. */
const LOOKING_MS = 2_000;
const LATENCY_MS = 40;

export class TimedStep {
  readonly page: Page;
  readonly #devtools: CDPSession;
  readonly #figure: Locator;
  /** The combinations of control positions tried so far, such as `2,0,1`. */
  readonly #visited = new Set<string>();

  constructor(page: Page, devtools: CDPSession) {
    this.page = page;
    this.#devtools = devtools;
    this.#figure = page.locator('one-pod-close-up[data-ready] figure, #picture[data-ready]');
  }

  /** Opens the page with an empty cache. */
  static async open(
    browser: Browser,
    address: string,
    { megabits, savesBook }: VisitOptions = {},
  ): Promise<TimedStep> {
    const page = await browser.newPage({
      viewport: { width: 1440, height: 900 },
      reducedMotion: 'reduce',
      serviceWorkers: savesBook ? 'allow' : 'block',
    });
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Performance.enable');
    if (megabits) {
      const bytes = (megabits * 1e6) / 8;
      await devtools.send('Network.enable');
      await devtools.send('Network.emulateNetworkConditions', {
        offline: false,
        latency: LATENCY_MS,
        downloadThroughput: bytes,
        uploadThroughput: bytes,
      });
    }
    await page.goto(address, { waitUntil: 'networkidle' });
    await page.keyboard.press('Shift');
    const step = new TimedStep(page, devtools);
    await step.#figure.hover();
    // Some earlier releases, which the bench can compare with, hide the controls behind this button.
    const showControls = page.getByRole('button', { name: 'Show controls' });
    if (await showControls.isVisible()) await showControls.click();
    await page.waitForTimeout(LOOKING_MS);
    return step;
  }

  static openWorkbench(browser: Browser, book: string, workbench: Workbench): Promise<TimedStep> {
    return TimedStep.open(browser, new URL(workbenchPath(workbench), book).href);
  }

  /**
   * Times the move of one control, preferring a combination that hasn't run yet. Returns undefined if there
   * are no controls.
   */
  async move(): Promise<Timing | undefined> {
    const controls = this.#figure.locator('[data-setting]');
    const ranges = await controls.evaluateAll(rangesOf);
    const now = ranges.map(({ position }) => position);
    this.#visited.add(now.join());
    const moves = ranges
      .flatMap(({ count }, control) =>
        Array.from({ length: count }, (_, position) => ({ control, position })),
      )
      .filter(({ control, position }) => !this.#visited.has(now.with(control, position).join()));
    const move =
      moves.find(({ control }) => control === (this.#visited.size - 1) % ranges.length) ?? moves[0];
    if (move) return this.#time(() => controls.nth(move.control).evaluate(moveTo, move.position));
    if (this.#visited.size === 1) return undefined;
    this.#visited.clear();
    return this.move();
  }

  /** Opens the editor of a score plugin, with the cursor after its weight. */
  async openEditor(): Promise<void> {
    const card = this.page.locator('one-pod-cell:is([data-file^="steps/"], [data-file^="workbench/"])');
    // Select the first tab, because a control may have opened another file.
    if (await card.getByRole('tab').count()) await card.getByRole('tab').first().click();
    await this.openEditorAt('export const weight', card);
    await this.page.keyboard.press('ArrowLeft');
  }

  /** Opens the editor, with the cursor at the end of the line that contains `text`. */
  async openEditorAt(text: string, card = this.page.locator('one-pod-cell')): Promise<void> {
    await openEditor(card);
    await this.page.locator('.view-line', { hasText: text }).click();
    await this.page.keyboard.press('End');
    // Wait for Monaco's type checker, which occupies a core while it starts.
    await this.page.waitForTimeout(2 * LOOKING_MS);
  }

  /**
   * Replaces the character before the cursor with `digit`, and times the change.
   * @param caption text to wait for in the picture's caption. A chapter words that after its run has ended.
   */
  async type(digit: number, caption = ''): Promise<Timing> {
    await this.page.keyboard.press('Shift+ArrowLeft');
    return this.append(digit, caption);
  }

  /** Like `type`, but keeps the character before the cursor. */
  append(digit: number, caption: string): Promise<Timing> {
    return this.#time(() => this.page.keyboard.press(String(digit)), caption);
  }

  /** Makes the page's thread this many times slower. The sandbox's workers keep their speed. */
  async slowDown(rate: number): Promise<void> {
    await this.#devtools.send('Emulation.setCPUThrottlingRate', { rate });
  }

  async #time(change: () => Promise<void>, caption = ''): Promise<Timing> {
    const stopwatch = await this.#figure.evaluateHandle(startStopwatch, caption);
    const before = await this.#pageCpuMs();
    await change();
    const ms = await stopwatch.evaluate(({ painted }) => painted);
    return { ms, pageCpuMs: (await this.#pageCpuMs()) - before };
  }

  async #pageCpuMs(): Promise<number> {
    const { metrics } = await this.#devtools.send('Performance.getMetrics');
    return 1000 * (metrics.find(({ name }) => name === 'ThreadTime')?.value ?? Number.NaN);
  }
}

// The functions below run in the page.

const rangesOf = (controls: Element[]): { position: number; count: number }[] =>
  controls.map((control) => {
    const [slider, buttons] = [control.querySelector('input'), [...control.querySelectorAll('button')]];
    if (slider) return { position: slider.valueAsNumber, count: Number(slider.max) + 1 };
    if (buttons.length === 0) return { position: Number(control.ariaChecked === 'true'), count: 2 };
    return {
      position: buttons.findIndex(({ ariaPressed }) => ariaPressed === 'true'),
      count: buttons.length,
    };
  });

function moveTo(control: HTMLElement, position: number): void {
  const slider = control.querySelector('input');
  if (slider) {
    slider.valueAsNumber = position;
    slider.dispatchEvent(new Event('input', { bubbles: true }));
  } else (control.querySelectorAll('button')[position] ?? control).click();
}

function startStopwatch(figure: Element, caption: string): { painted: Promise<number> } {
  let startedAt: number | undefined;
  for (const type of ['keydown', 'input', 'click'])
    addEventListener(type, ({ timeStamp }) => (startedAt ??= timeStamp), { capture: true, once: true });
  const painted = new Promise<number>((resolve, reject) => {
    let hasRun = false;
    const observer = new MutationObserver((records) => {
      hasRun ||= records.some(({ type, target }) => type === 'attributes' && target === figure);
      const shown = figure.querySelector('.close-up-caption')?.textContent ?? '';
      if (!hasRun || figure.ariaBusy || !shown.includes(caption)) return;
      observer.disconnect();
      // A task that's posted in a frame's callback runs after that frame's layout and paint.
      requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - (startedAt ?? Number.NaN))));
    });
    observer.observe(figure, {
      attributeFilter: ['aria-busy'],
      characterData: true,
      childList: true,
      subtree: true,
    });
    setTimeout(() => reject(new Error('The picture didn’t change within a minute.')), 60_000);
  });
  return { painted };
}
