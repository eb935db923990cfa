/** A step's page or a workbench, in which each change is timed from its input event until the frame with the new picture is painted. */
import type { Browser, CDPSession, Locator, Page } from '@playwright/test';
import { type Workbench, workbenchPath } from '../../src/explain/workbenches.ts';
import { openEditor } from '../e2e/cell-card.ts';

export interface Timing {
  readonly ms: number;
  /** The CPU time of the page's thread, which depends less on a busy machine. */
  readonly pageCpuMs: number;
}

export interface Visit {
  readonly megabits?: number;
  /** Saves the offline copy, as a first visit does. That goes on for seconds, so close the page before another book's turn. */
  readonly savesBook?: boolean;
}

/** How long a reader looks at the picture before the first change. */
const LOOKING_MS = 2_000;
const LATENCY_MS = 40;

export class TimedStep {
  readonly page: Page;
  readonly #devtools: CDPSession;
  readonly #figure: Locator;
  /** The positions that the controls have had, such as `2,0,1`. */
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
    { megabits, savesBook }: Visit = {},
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
    // A workbench and an older book show their controls without being asked.
    const showControls = page.getByRole('button', { name: 'Show controls' });
    if (await showControls.isVisible()) await showControls.click();
    await page.waitForTimeout(LOOKING_MS);
    return step;
  }

  /** Opens a workbench. */
  static openBusyDay(browser: Browser, book: string, workbench: Workbench): Promise<TimedStep> {
    return TimedStep.open(browser, new URL(workbenchPath(workbench), book).href);
  }

  /** Moves one control, to a program that hasn't run yet while there is one. Undefined if there are no controls. */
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

  /** Opens the editor, with the cursor after the value of the first setting that's one digit. */
  async openEditor(): Promise<void> {
    const card = this.page.locator('one-pod-cell:is([data-file^="steps/"], [data-file^="workbench/"])');
    // A control may have opened another file. An older book's lesson has no tabs.
    if (await card.getByRole('tab').count()) await card.getByRole('tab').first().click();
    await openEditor(card);
    await card.locator('.setting', { hasText: /^\d$/ }).first().click({ force: true });
    for (const key of ['End', ...Array<string>(await this.#afterDigit(card)).fill('ArrowLeft')])
      await this.page.keyboard.press(key);
    // Monaco's type checker takes a core while it starts.
    await this.page.waitForTimeout(2 * LOOKING_MS);
  }

  /** Opens the editor, with the cursor at the end of the line that has these words. */
  async openEditorAt(words: string, card = this.page.locator('one-pod-cell')): Promise<void> {
    await openEditor(card);
    await this.page.locator('.view-line', { hasText: words }).click();
    await this.page.keyboard.press('End');
    await this.page.waitForTimeout(2 * LOOKING_MS);
  }

  /** How many characters follow the digit on its line, which differs between books. */
  async #afterDigit(card: Locator): Promise<number> {
    return /weight:\s\d\s\};/.test(`${await card.textContent()}`) ? ' };'.length : ';'.length;
  }

  /** Types over that digit. */
  async type(digit: number): Promise<Timing> {
    await this.page.keyboard.press('Shift+ArrowLeft');
    return this.#time(() => this.page.keyboard.press(String(digit)));
  }

  async #time(change: () => Promise<void>): Promise<Timing> {
    const stopwatch = await this.#figure.evaluateHandle(startStopwatch);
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

function startStopwatch(figure: Element): { painted: Promise<number> } {
  let startedAt: number | undefined;
  for (const type of ['keydown', 'input', 'click'])
    addEventListener(type, ({ timeStamp }) => (startedAt ??= timeStamp), { capture: true, once: true });
  const painted = new Promise<number>((resolve, reject) => {
    const observer = new MutationObserver(() => {
      if (figure.ariaBusy) return;
      observer.disconnect();
      // A task that's posted in a frame's callback runs after that frame's layout and paint.
      requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - (startedAt ?? Number.NaN))));
    });
    observer.observe(figure, { attributeFilter: ['aria-busy'] });
    setTimeout(() => reject(new Error('The picture didn’t change within a minute.')), 60_000);
  });
  return { painted };
}
