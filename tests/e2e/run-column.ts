/** Locators and actions for a step's result, and for the map (the "player") that replays its run. */
import type { Locator, Page } from '@playwright/test';
import { cell, rewrite, run } from './cell-card.ts';
import { clickPictureMenuItem, liveCloseUp } from './close-up-controls.ts';
import { expect } from './fixtures.ts';

export const scorePage = '3-handoff/score/';
/** A program with an editable Score plugin, on the `score` page. */
export const quietNodes = 'handoff/prefer-quiet-nodes.ts';

export const playerOf = (page: Page): Locator => page.locator('one-pod-column .player');
export const mapCaptionOf = (page: Page): Locator => playerOf(page).locator('.player-words');
export const scrubberOf = (page: Page): Locator => playerOf(page).getByRole('slider', { name: 'Time' });
/** The result under the only program that has run. With several, use `outputOf`. */
export const resultOf = (page: Page): Locator => page.locator('one-pod-cell .result');
export const answerOf = (page: Page): Locator => resultOf(page).locator('.sentence');
export const mapButton = (page: Page, name: string): Locator =>
  playerOf(page).getByRole('button', { name, exact: true });

/** Edits the `quietNodes` program so that its plugin gives 100 to node-3, and 0 to other nodes. */
export const preferNode3 = (source: string): string =>
  source.replace(
    /score: \(pod, node\) =>[^,]*,[^\n]*/,
    "score: (pod, node) => (node.name === 'node-3' ? 100 : 0),",
  );

/** Makes the `quietNodes` plugin prefer node-3, runs it, and returns its card. */
export async function runWithNode3(page: Page): Promise<Locator> {
  const card = cell(page, quietNodes);
  await rewrite(card, preferNode3);
  await run(card);
  await expect(answerOf(page)).toHaveText('With your change, nginx goes to node-3 instead of node-1.');
  return card;
}

/** Opens the map, which is behind the close-up on a step's page. */
export async function openMap(page: Page): Promise<void> {
  if (await page.locator('one-pod-column').isHidden()) {
    const closeUp = await liveCloseUp(page);
    await clickPictureMenuItem(closeUp, 'Full map');
  }
  await expect(scrubberOf(page)).toBeVisible();
}

/** The Pods drawn on the map, on all nodes or on one. */
export const podsOf = (page: Page, node?: string): Locator =>
  playerOf(page).locator(node ? `[data-node="${node}"] [data-pod]` : '[data-pod]');
export const eventOf = (page: Page): Locator => playerOf(page).getByRole('region', { name: 'Event' });
export const eventsOf = (page: Page): Locator =>
  playerOf(page).getByRole('list', { name: 'Events' }).getByRole('button');

/** Opens the details, and goes to the first event whose component or kind matches. */
export async function goToEvent(page: Page, filter: string): Promise<void> {
  if (await playerOf(page).getByRole('searchbox').isHidden()) await mapButton(page, 'Details').click();
  await playerOf(page).getByRole('searchbox').fill(filter);
  await eventsOf(page).first().click();
}

export { kubectl, openKubectl } from './terminal.ts';
