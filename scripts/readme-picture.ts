/** Takes the README's picture from the built book: `npm run generate:readme-picture`. In it, a reader's plugin packs a busy day's Pods tightly. */
import { resolve } from 'node:path';
import { chromium } from '@playwright/test';
import sharp from 'sharp';
import { serve } from '../src/cli/workshop/site-server.ts';
import { installedChromium } from './chromium.ts';

const root = resolve(import.meta.dirname, '..');
const server = await serve({
  folder: resolve(root, 'dist'),
  port: 0,
  host: 'localhost',
  base: '/',
  isolation: true,
  strictPort: false,
});
const browser = await chromium.launch({
  executablePath: installedChromium(),
  args: process.getuid?.() === 0 ? ['--no-sandbox'] : [],
});
// With reduced motion, the picture stands at its last stop.
const page = await browser.newPage({
  viewport: { width: 1360, height: 800 },
  reducedMotion: 'reduce',
  serviceWorkers: 'block',
});
await page.goto(`${server.url}workbench/score/`);
await page.getByText('Starters').click();
await page.getByRole('button', { name: 'Pack tightly' }).click();
await page.getByText('days meet the goal').waitFor();
await page.getByRole('separator', { name: 'Height of the editor' }).press('ArrowUp');
// The editor colors the new lines.
await page.locator('.code .line', { hasText: 'const yours' }).click();
await page.locator('.monaco-editor .view-line').first().waitFor();
await page.keyboard.press('End');
await page.mouse.move(0, 0);
await page.waitForTimeout(2_000);
// The package ships the picture, and a palette makes it much smaller.
await sharp(await page.screenshot())
  .png({ palette: true })
  .toFile(resolve(root, 'docs/your-plugin.png'));
await browser.close();
await server.close();
