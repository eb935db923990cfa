/** Takes the README's picture of step 7 from the built book: `npm run generate:readme-picture`. */
import { resolve } from 'node:path';
import { chromium } from 'playwright';
import sharp from 'sharp';
import { serve } from '../src/cli/site/site-server.ts';
import { findOrInstallChromium } from './chromium.ts';

const folder = resolve('dist');
const site = await serve({
  folder,
  port: 0,
  host: 'localhost',
  base: '/',
  isolation: true,
  strictPort: true,
});
const browser = await chromium.launch({ executablePath: findOrInstallChromium() });
try {
  const page = await browser.newPage({
    viewport: { width: 1366, height: 768 },
    reducedMotion: 'reduce',
    serviceWorkers: 'block',
  });
  await page.goto(new URL('2-gate/mutating-admission/', site.url).href);
  const card = page.locator('one-pod-cell[data-file="steps/mutating-admission.ts"]');
  await card.getByRole('button', { name: 'Make this change' }).click();
  await page.getByRole('button', { name: 'Step 13' }).click();
  await card.evaluate((element) => element.scrollIntoView());
  await page.getByRole('link', { name: 'Read step 13' }).waitFor();
  // Use a color palette to shrink the PNG, because it ships in the npm package.
  await sharp(await page.screenshot())
    .png({ palette: true })
    .toFile('docs/step-7.png');
} finally {
  await browser.close();
  await site.close();
}
