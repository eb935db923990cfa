/** Tests the Details panel of the cluster map, which shows each event's cause, object, bytes and source. */
import { oneThenSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { closeUpOf } from './close-up-controls.ts';
import { desktop, expect, findClippedTexts, phone, test } from './fixtures.ts';
import {
  eventOf,
  eventsOf,
  goToEvent,
  mapButton,
  mapCaptionOf,
  openMap,
  playerOf,
  scorePage,
  scrubberOf,
} from './run-column.ts';

for (const [size, details] of oneThenSoak([phone, desktop]))
  test(`${size.width} px: the map’s Details panel browses a run’s events`, details, async ({ page }) => {
    await page.setViewportSize(size);
    await page.goto(scorePage);

    if (size === phone)
      await test.step('the cluster map doesn’t overlap the terminal, and Escape closes it', async () => {
        await closeUpOf(page);
        await openMap(page);
        await expect(scrubberOf(page)).toBeInViewport({ ratio: 1 });
        const [map, bar] = [
          await playerOf(page).boundingBox(),
          await page.locator('#terminal').boundingBox(),
        ];
        expect(map && map.y + map.height).toBeLessThanOrEqual(bar?.y ?? 0);
        await page.keyboard.press('Escape');
        await expect(playerOf(page)).toBeHidden();
        await expect(page.getByRole('button', { name: 'Enlarge the picture' })).toBeFocused();
      });

    await openMap(page);
    await mapButton(page, 'Details').click();
    await expect(eventOf(page)).toContainText('in step 14');

    await test.step('the arrow keys go through the events, and a write shows what it changed', async () => {
      await goToEvent(page, 'etcd.put');
      await expect(eventOf(page)).toContainText('/registry/pods/default/nginx');
      await page.keyboard.press('ArrowDown');
      await expect(eventsOf(page).nth(1)).toBeFocused();
      await expect(eventOf(page).locator('ins').first()).toContainText('nodeName: node-1');
      await mapButton(page, 'Previous event').click();
      await expect(eventsOf(page).first()).toHaveAttribute('aria-current', 'true');
      await playerOf(page).getByRole('searchbox').fill('nothing like this');
      await expect(playerOf(page)).toContainText('No events match.');
    });

    await test.step('a connection has a button for its bytes', async () => {
      await goToEvent(page, 'connection.opened');
      await mapButton(page, 'Show the bytes').click();
      await expect(page.getByRole('dialog')).toContainText('ClientHello');
      await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
    });

    await test.step('an event links to its cause, its effect and its source code', async () => {
      await goToEvent(page, 'scheduler node.selected');
      await expect(eventsOf(page)).toHaveCount(1);
      await expect(eventOf(page)).toContainText(/Recorded|Modeled/);
      await expect(eventOf(page)).toContainText('node: node-1');
      expect(await findClippedTexts(eventOf(page))).toEqual([]);
      const eventLabel = (await mapCaptionOf(page).textContent()) ?? '';
      await eventOf(page).locator('dt:text("Cause") + dd button').click();
      await expect(eventOf(page)).toContainText('nodes.scored');
      await eventOf(page).getByRole('button', { name: eventLabel }).click();
      await expect(eventOf(page).getByRole('link').first()).toHaveAttribute(
        'href',
        /\/source\/scheduler\/#score\.ts:L\d+$/,
      );
      await eventOf(page).getByRole('link').first().click();
      await expect(page.locator('.line.named')).toContainText('node.selected');
    });
  });
