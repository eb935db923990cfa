import { readFileSync } from 'node:fs';
import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Locator, Page } from '@playwright/test';
import { Cluster } from '#engine';
import { desktop, expect, findAxeViolations, phone, test } from './fixtures.ts';
import { kubectl, lastAnswer } from './terminal.ts';

const STEP = '1-client/tcp-and-tls/';

const viewerOf = (page: Page) => page.getByRole('dialog', { name: 'The bytes of a connection' });
const podMessage = (page: Page) => page.locator('[data-bytes="client DATA"]');
const highlightedText = (viewer: Locator) => async () =>
  (await viewer.locator('.characters .lit').allTextContents()).join('');
const chosenField = (viewer: Locator) =>
  viewer.getByRole('listbox', { name: 'Fields' }).getByRole('option', { selected: true });

test('the byte viewer shows the step’s connection, and those of commands from the terminal', async ({
  page,
}) => {
  await page.setViewportSize(desktop);
  await page.goto(STEP);
  const viewer = viewerOf(page);

  await test.step('choosing a field highlights its bytes and vice versa, by mouse and by keyboard', async () => {
    await podMessage(page).press('Enter');
    await expect.poll(highlightedText(viewer)).toBe('"image":"nginx"');
    await viewer.getByRole('option', { name: '"kind"' }).hover();
    await expect.poll(highlightedText(viewer)).toBe('"kind":"Pod"');
    await viewer.locator('.digits span').nth(3).hover();
    await expect(chosenField(viewer)).toHaveText('frame type DATA');

    await page.keyboard.press('ArrowUp');
    await expect(chosenField(viewer)).toContainText(':path /api/v1/namespaces/default/pods');
    for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
    await expect(chosenField(viewer)).toContainText('encrypted data');
    for (const key of ['Tab', 'Tab', 'Home', 'ArrowRight']) await page.keyboard.press(key);
    await expect(chosenField(viewer)).toHaveText('legacy version TLS 1.2');
    for (const key of ['Tab', 'End']) await page.keyboard.press(key);
    await expect(viewer.locator('.digits .lit')).toHaveCount(16);
    await page.keyboard.press('Escape');
    await expect(podMessage(page)).toBeFocused();
  });

  await test.step('the viewer escapes the reader’s command, and its download matches the bytes from Node.js', async () => {
    const cluster = new Cluster();
    await cluster.kubectl('run nginx --image nginx');
    const inNode = Buffer.from((await cluster.wire()).pcapng());
    const downloaded = async () => {
      const [file] = await Promise.all([page.waitForEvent('download'), viewer.getByRole('link').click()]);
      return readFileSync(await file.path());
    };
    await podMessage(page).click();
    expect(await downloaded()).toEqual(inNode);
    await viewer.getByRole('button', { name: 'Close' }).click();

    await expect(await kubectl(page, "run mine --image mine --env 'A=<i>mine</i>'")).toContainText(
      'pod/mine created',
    );
    await page.keyboard.press('Escape');
    await podMessage(page).click();
    await expect.poll(highlightedText(viewer)).toContain('mine');
    const connections = viewer.getByRole('combobox', { name: 'Connection' });
    await expect(connections).toContainText('<i>mine</i>');
    await connections.selectOption({ index: 0 });
    await expect.poll(highlightedText(viewer)).toBe('"image":"nginx"');
    expect(await downloaded()).toEqual(inNode);
  });
  await viewer.getByRole('button', { name: 'Close' }).click();

  await test.step('the viewer shows the WebSocket of kubectl exec, masked and unmasked', async () => {
    // Wait for the Pod, because the step's program ends before the container has started.
    await expect(await kubectl(page, 'wait pod/nginx --for=condition=Ready')).toContainText('condition met');
    await kubectl(page, 'echo hello | kubectl exec -i nginx -- wc -c');
    await expect(lastAnswer(page)).toHaveText('6');
    await expect(page.locator('#terminal .command').last()).toHaveText(/^\$ echo hello/);
    await page.keyboard.press('Escape');
    await podMessage(page).click();
    const connections = viewer.getByRole('combobox', { name: 'Connection' });
    await connections.selectOption({ label: 'WebSocket: kubectl exec -i nginx -- wc -c' });
    await viewer.getByRole('option', { name: /^kubectl: stdin \d+ B$/ }).click();
    await expect.poll(highlightedText(viewer)).toBe('hello·');
    await viewer.getByRole('button', { name: 'Decrypted' }).click();
    await expect(chosenField(viewer)).toContainText('masked payload');
    // Run axe on this short message, because it checks the element of every byte.
    expect(await findAxeViolations(page, { part: '.byte-viewer' })).toEqual([]);
  });
});

test.describe('on a phone', () => {
  test.use({ viewport: phone, hasTouch: true, colorScheme: 'dark' });

  test('tapping selects a message, a field or a byte in the byte viewer', async ({ page }) => {
    await page.goto(STEP);
    await podMessage(page).tap();
    const viewer = viewerOf(page);
    await viewer.getByRole('option', { name: '"kind"' }).tap();
    await expect.poll(highlightedText(viewer)).toBe('"kind":"Pod"');
    await expect(viewer.locator('.digits .lit').first()).toBeInViewport();
    await viewer.getByRole('button', { name: 'Previous message' }).tap();
    await viewer.locator('.digits span').nth(3).tap();
    await expect(chosenField(viewer)).toHaveText('frame type HEADERS');
    await expect(chosenField(viewer)).toBeInViewport();
    if (isSoak) expect(await findAxeViolations(page, { part: '.byte-viewer' })).toEqual([]);
  });
});
