/**
 * Scrolls through steps and chapters of a built book, and saves a screenshot wherever the picture may change.
 *
 *     npm run storyboard -- [--phone] [--folder dist] [--out storyboards] 3-handoff/ 3-handoff/filter/
 */
import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { chromium, type Locator, type Page } from 'playwright';
import { serve } from '../src/cli/site/site-server.ts';
import { findOrInstallChromium } from './chromium.ts';

const LAPTOP = { viewport: { width: 1366, height: 768 } };
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true };
/** How far one notch of a mouse wheel scrolls, in px. */
const NOTCH = 100;
/** Where a screenshot has its paragraph, as a share of the text's height. That's above the reading line. */
const READING = 0.35;
/** Where a screenshot has a covered answer. That's below the reading line, which would uncover it. */
const GUESSING = 0.7;

/** The parts of the text at which the picture may change, each with a name for its screenshot. */
const MOMENTS = {
  answer: '.told > :first-child:not([data-cue]), .told > [data-cue]:first-child + *',
  ending: '.step-ending',
  stop: '[data-cue] + *',
  invitation: 'p:has([data-control])',
  card: 'one-pod-cell',
  task: '.chapter-task',
  experiment: '.chapter-experiment',
  heading: 'h2:not(#try-it)',
  'after-what-if': '.what-if + p',
};

/** Scrolls down, a notch at a time, until an element is at a share of the text's height. Returns the distance. */
async function wheelTo(page: Page, part: Locator, share: number): Promise<number> {
  const distance = await part.evaluate((element, share) => {
    // On a phone, the text starts below the pinned picture.
    const picture = document.querySelector<HTMLElement>('one-pod-close-up');
    const covered = picture && getComputedStyle(picture).position === 'sticky' ? picture.offsetHeight : 0;
    return element.getBoundingClientRect().top - covered - share * (innerHeight - covered);
  }, share);
  for (let left = distance; left >= 1; left -= NOTCH) {
    await page.mouse.wheel(0, Math.min(left, NOTCH));
    await page.evaluate(
      () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))),
    );
  }
  return distance;
}

/** Waits until no program is running, and the picture has stopped changing. Gives up after about 20 s. */
async function waitForPicture(page: Page): Promise<void> {
  let before = '';
  for (let tries = 0; tries < 50; tries++) {
    const now = await page.locator('#picture').evaluate((picture) => picture.outerHTML);
    if (now === before && !/aria-busy="true"|data-pending=/.test(now)) return;
    before = now;
    await page.waitForTimeout(400);
  }
}

/** Saves the open page's screenshots into a folder, and returns their number. */
async function saveStoryboard(page: Page, folder: string): Promise<number> {
  let count = 0;
  const save = async (name: string): Promise<void> => {
    await waitForPicture(page);
    await page.screenshot({ path: join(folder, `${String(count++).padStart(2, '0')}-${name}.png`) });
  };
  // A page loads its interactive picture at the first key or turn of the wheel.
  await page.keyboard.press('Shift');
  await page.locator(':is(one-pod-close-up, #picture)[data-ready]').waitFor({ state: 'attached' });
  // Rest the pointer in the margin, where the wheel scrolls the page itself.
  await page.mouse.move(4, 700);
  await save('arrival');

  for (const part of await page.locator(`.lesson :is(${Object.values(MOMENTS).join()})`).all()) {
    const { name, isCovered } = await part.evaluate(
      (element, moments) => ({
        name: element.checkVisibility() && moments.find(([, selector]) => element.matches(selector))?.[0],
        isCovered: !!element.closest('.what-if:not(.open, .asked, .revealed)'),
      }),
      Object.entries(MOMENTS),
    );
    if (!name) continue;
    if (isCovered) {
      await wheelTo(page, part, GUESSING);
      await save('guess');
      // A chapter's guess has options, and only runs its experiment once the reader has picked one.
      const option = page.locator('.what-if[data-guess]:not(.asked) [data-right]');
      if (await part.evaluate((element) => !!element.closest('[data-guess]'))) await option.first().click();
    }
    const distance = await wheelTo(page, part, READING);
    // The first paragraph may be above the reading line from the start, and only counts after some scrolling.
    if (count === 1 && distance < NOTCH / 2) await page.mouse.wheel(0, NOTCH / 2);
    if (count === 1 || isCovered || distance > NOTCH / 3) await save(name);
  }
  return count;
}

const { values, positionals: paths } = parseArgs({
  allowPositionals: true,
  options: {
    phone: { type: 'boolean', default: false },
    folder: { type: 'string', default: 'dist' },
    out: { type: 'string', default: 'storyboards' },
  },
});
const missing = paths.find((path) => !existsSync(join(values.folder, path, 'index.html')));
if (paths.length === 0 || missing !== undefined) {
  console.error(
    missing === undefined
      ? 'Name a step or a chapter, as in: npm run storyboard -- 3-handoff/filter/'
      : `There’s no page ${missing} in ${values.folder}. Check its path, and run npm run build first.`,
  );
  process.exit(1);
}

const browser = await chromium.launch({ executablePath: findOrInstallChromium() });
const site = await serve({
  folder: resolve(values.folder),
  port: 0,
  host: 'localhost',
  base: '/',
  isolation: true,
  strictPort: true,
});
try {
  for (const path of paths) {
    const names = path.split('/').filter(Boolean);
    const page = await browser.newPage({
      ...(values.phone ? PHONE : LAPTOP),
      reducedMotion: 'reduce',
      serviceWorkers: 'block',
    });
    page.setDefaultTimeout(120_000);
    await page.goto(new URL(`${names.join('/')}/`, site.url).href);
    if (await page.locator('.lesson > one-pod-close-up').count()) {
      const folder = join(values.out, [...names, ...(values.phone ? ['phone'] : [])].join('-'));
      mkdirSync(folder, { recursive: true });
      for (const old of readdirSync(folder)) if (/^\d\d-.*\.png$/.test(old)) rmSync(join(folder, old));
      console.log(`${folder}: ${await saveStoryboard(page, folder)} screenshots`);
    } else {
      console.error(`${path} isn’t a step or a chapter.`);
      process.exitCode = 1;
    }
    await page.close();
  }
} finally {
  await browser.close();
  await site.close();
}
