/** Takes the README's picture of chapter 3 from a built book: `npm run generate:readme-picture -- [FOLDER]`. */
import { resolve } from 'node:path';
import { chromium } from 'playwright';
import sharp from 'sharp';
import { serve } from '../src/cli/site/site-server.ts';
import { findOrInstallChromium } from './chromium.ts';

const folder = resolve(process.argv[2] ?? 'dist');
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
  await page.goto(new URL('3-handoff/', site.url).href);
  const card = page.locator('one-pod-cell[data-file="cluster/run.ts"]');
  await card.getByRole('button', { name: 'Make this change' }).click();
  await page.locator('#picture .close-up-caption', { hasText: 'redis goes to node-2' }).waitFor();
  await card.getByText('redis gets the SSD').waitFor();
  await card.evaluate((element) => element.scrollIntoView());
  // Use a color palette to shrink the PNG, because it ships in the npm package.
  await sharp(await page.screenshot())
    .png({ palette: true })
    .toFile('docs/your-cluster.png');
} finally {
  await browser.close();
  await site.close();
}
