import { asReader, expect, test } from '../fixtures.ts';

test.use(asReader);

test('the title page tells the story of a typed command, and leads to a step', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('');
  const command = page.getByRole('textbox', { name: 'A kubectl run or create command' });
  await command.fill('kubectl run shop --image nginx');
  await command.press('Enter');
  await expect(page.getByRole('heading', { name: 'kubectl sends a document' })).toBeInViewport();
  await expect(page.locator('#scene-store')).toContainText('pod/shop created');
  await page.locator('#scene-bind').getByRole('link', { name: 'Steps 15 and 16' }).click();
  await expect(page).toHaveURL('3-handoff/bind/');
  await expect(page.getByRole('heading', { level: 1 })).toContainText('?');
});
