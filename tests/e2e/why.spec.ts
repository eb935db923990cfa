import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page, Request } from '@playwright/test';
import { largeExport, SECRET } from '../explain/why/large-export.ts';
import { node, pod, withSchedulerMessage, yamlOf } from '../explain/why/objects.ts';
import { expect, findAxeViolations, firstVisit, overflow, phone, test } from './fixtures.ts';

test.use(firstVisit);

const answerOf = (page: Page) => page.locator('[data-part="answer"]');

async function open(page: Page): Promise<void> {
  await page.goto('why/');
  await expect(page.getByRole('button', { name: 'Choose a file' })).toBeEnabled();
}

const paste = (page: Page, text: string) =>
  page.getByRole('textbox').evaluate((field, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', pasted);
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, text);

test('/why/ explains a pending Pod in a dropped 1,000-node export, without sending or storing its data', async ({
  page,
  context,
  baseURL,
}, testInfo) => {
  const file = testInfo.outputPath('cluster.yaml');
  writeFileSync(file, [...largeExport('yaml', 1_000, 2)].join(''));
  const requests: Request[] = [];
  const sockets: string[] = [];
  context.on('request', (request) => requests.push(request));
  page.on('websocket', (socket) => sockets.push(socket.url()));
  await open(page);

  const devTools = await context.newCDPSession(page);
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await devTools.send('Input.dispatchDragEvent', {
      type,
      x: 200,
      y: 450,
      data: { items: [], files: [file], dragOperationsMask: 1 },
    });
  await expect(answerOf(page)).toContainText('None of your 1,000 nodes can run checkout-7d9c.', {
    timeout: 60_000,
  });
  await expect(answerOf(page).locator('.rows > li')).toHaveText([
    /^750 nodes lack the label tier=premium/,
    /^250 nodes have the label, but not enough CPU\.node-0: 1\.2 free, 2 needed/,
  ]);
  await expect(answerOf(page)).toContainText('Ask for 1.2 CPUs instead of 2 → runs on one of 250 nodes');

  const sent = requests.filter((request) => !request.url().startsWith('blob:'));
  expect(sent.length).toBeGreaterThan(3);
  for (const request of sent) {
    const { pathname } = new URL(request.url());
    expect([request.method(), request.url(), request.postData()]).toEqual([
      'GET',
      new URL(pathname, baseURL).href,
      null,
    ]);
    expect(existsSync(join(import.meta.dirname, '../../dist', pathname)), pathname).toBe(true);
  }
  expect(sockets).toEqual([]);
  expect(page.url()).toBe(`${baseURL}why/`);
  const traces = [
    sent.map((request) => request.headers()),
    await context.storageState({ indexedDB: true }),
    await page.evaluate(() => [
      { ...sessionStorage },
      history.state,
      document.title,
      [...document.links].map(({ href }) => href),
    ]),
  ];
  expect(JSON.stringify(traces)).not.toMatch(new RegExp(`checkout|premium|node-0|${SECRET}`));
  expect(await page.content()).not.toContain(SECRET);
});

test('the example on /why/ explains three waiting Pods, and works by keyboard at a phone’s size', async ({
  page,
}) => {
  await page.setViewportSize(phone);
  await open(page);
  await page.getByRole('button', { name: 'Try an example' }).press('Enter');
  await expect(page.getByRole('heading', { name: '3 Pods are waiting' })).toBeFocused();
  const pods = page.locator('[data-part="pods"] button');
  await expect(pods).toHaveText([/Not enough CPU/, /Waiting for a volume/, /Waiting for its image/]);
  await expect(pods.last()).toBeInViewport();
  expect(await findAxeViolations(page, { part: 'main' })).toEqual([]);
  expect(await overflow(page)).toBeLessThanOrEqual(0);
  await pods.last().press('Enter');
  await expect(answerOf(page).getByRole('link', { name: /^Step 19 explains/ })).toHaveAttribute(
    'href',
    /4-node\/image-pull\/$/,
  );
  await page.getByRole('searchbox', { name: 'Find a Pod' }).fill('batch');
  await expect(answerOf(page)).toContainText('batch-17 is running.');
});

test('/why/ rejects unreadable text, combines a paste with a file, and clears both on “Start over”', async ({
  page,
}) => {
  await open(page);
  await paste(page, 'web   0/1   Pending');
  await expect(page.locator('[aria-live="assertive"]')).toContainText('Couldn’t read the pasted text.');
  await paste(
    page,
    yamlOf([
      withSchedulerMessage(pod('private-name', {}, '5'), '0/1 nodes are available: 1 Insufficient cpu.'),
    ]),
  );
  await expect(answerOf(page)).toContainText('kubectl get nodes,pods');
  await page
    .locator('[type="file"]')
    .setInputFiles({ name: 'nodes.yaml', mimeType: 'text/plain', buffer: Buffer.from(yamlOf([node('a')])) });
  await expect(answerOf(page)).toContainText('a: 4 free, 5 needed');
  await page.getByRole('button', { name: 'Start over' }).click();
  expect(await page.content()).not.toContain('private-name');
  await expect.poll(() => page.workers()).toEqual([]);
});
