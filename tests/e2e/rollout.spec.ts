/** Tests the rollout step's page: its picture's time slider, and the map with several Pods. */
import { pageOf } from './cell-card.ts';
import { closeUpOf } from './close-up-controls.ts';
import { desktop, expect, findAxeViolations, test } from './fixtures.ts';
import { mapCaptionOf, openMap, playerOf, podsOf, scrubberOf } from './run-column.ts';

const program = 'steps/rollout.ts';

test('a rollout can be played in the close-up, and stepped through on the map', async ({ page }) => {
  await page.setViewportSize(desktop);
  await page.goto(pageOf(program));
  const closeUp = await closeUpOf(page);
  const time = closeUp.getByRole('slider', { name: 'Time' });
  const drawing = closeUp.locator('.close-up-stage');
  await time.press('End');
  await expect(drawing).toContainText(/old\s*stopped.*new\s*listens/);
  await time.press('Home');
  await expect(drawing).toContainText(/old\s*listens/);
  await expect(drawing).not.toContainText(/new\s*(starting|listens)/);
  expect(await findAxeViolations(page, { part: 'one-pod-close-up' })).toEqual([]);

  await openMap(page);
  await scrubberOf(page).press('End');
  await expect(playerOf(page)).toContainText(/Service web\s*\d+ answered, \d+ lost/);
  await expect(playerOf(page)).toContainText(/Deployment web\s*1 ready, wants 1/);
  expect(await findAxeViolations(page, { part: 'one-pod-column' })).toEqual([]);
  await scrubberOf(page).press('Home');
  await expect(mapCaptionOf(page)).toHaveText('Nothing has happened yet');
  await expect(podsOf(page)).toHaveCount(0);
});
