/** The map's details, event by event: causes, objects, bytes, and the code that acted. */
import { oneThenSoak } from '../soak.ts';
import { cell, outputOf, rewrite, run, runBy, statusOf } from './cell-card.ts';
import { cutOff, desktop, expect, phone, test } from './fixtures.ts';
import { button, eventOf, eventsOf, goToEvent, openMap, playerOf, score, wordsOf } from './run-column.ts';

for (const [size, details] of oneThenSoak([phone, desktop]))
  test(`${size.width} px: the events of a run`, details, async ({ page }) => {
    await page.setViewportSize(size);
    await page.goto(score);
    await openMap(page);
    await button(page, 'Details').click();
    await expect(eventOf(page)).toContainText('in step 14');

    await test.step('the arrow keys go through the events, and a write shows what it changed', async () => {
      await goToEvent(page, 'etcd.put');
      await expect(eventOf(page)).toContainText('/registry/pods/default/nginx');
      await page.keyboard.press('ArrowDown');
      await expect(eventsOf(page).nth(1)).toBeFocused();
      await expect(eventOf(page).locator('ins').first()).toContainText('nodeName: node-1');
      await button(page, 'Previous event').click();
      await expect(eventsOf(page).first()).toHaveAttribute('aria-current', 'true');
      await playerOf(page).getByRole('searchbox').fill('nothing like this');
      await expect(playerOf(page)).toContainText('No events match.');
    });

    await test.step('a connection has a button for its bytes', async () => {
      await goToEvent(page, 'connection.opened');
      await button(page, 'Show the bytes').click();
      await expect(page.getByRole('dialog')).toContainText('ClientHello');
      await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
    });

    await test.step('from an event to its cause, back to the effect, and to the source', async () => {
      await goToEvent(page, 'scheduler node.selected');
      await expect(eventsOf(page)).toHaveCount(1);
      await expect(eventOf(page)).toContainText(/Recorded|Modeled/);
      await expect(eventOf(page)).toContainText('node: node-1');
      expect(await cutOff(eventOf(page))).toEqual([]);
      const words = (await wordsOf(page).textContent()) ?? '';
      await eventOf(page).locator('dt:text("Cause") + dd button').click();
      await expect(eventOf(page)).toContainText('nodes.scored');
      await eventOf(page).getByRole('button', { name: words }).click();
      await expect(eventOf(page).getByRole('link').first()).toHaveAttribute(
        'href',
        /\/source\/scheduler\/.+\/#L\d+$/,
      );
      await eventOf(page).getByRole('link').first().click();
      await expect(page.locator('.line.named')).toContainText('node.selected');
    });
  });

test('a changed program runs on from a moment of the run without the change', async ({ page }) => {
  await page.goto('2-gate/mutating-admission/');
  const card = cell(page, 'gate/add-team.ts');
  await rewrite(card, (source) => source.replace("'web'", "'data'"));
  await run(card);
  await openMap(page);
  for (const side of ['Original', 'Edited', 'Original']) {
    await button(page, side).click();
    await expect(button(page, side)).toHaveAttribute('aria-pressed', 'true');
  }
  // When the Pod is stored, the webhook has nothing left to do.
  await goToEvent(page, 'etcd.put');
  await runBy(card, () => button(page, 'Run your change from here').click());
  await expect(statusOf(card)).toContainText('Ran with your change from event');
  await expect(outputOf(card)).toContainText('team: web');
});
