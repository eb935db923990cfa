/** Tests how a chapter's page gets the referee's notes. */
import { pathToFileURL } from 'node:url';
import { expect, firstVisit, test } from './fixtures.ts';

const DOTTED_NAME = 'kubectl run nginx-1.29 --image nginx:1.29';

test.use({ ...firstVisit, serviceWorkers: 'block' });

test('a chapter shows a run while the referee loads, and adds its note later', async ({
  page,
  consoleErrors,
}) => {
  const log = page.locator('#log');
  const type = async (line: string): Promise<void> => {
    await page.getByLabel('kubectl command').fill(line);
    await page.keyboard.press('Enter');
  };
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  // Only the engine's API server needs this part, to word a refusal. on-demand.js has all parts.
  const part = /engine-sent-empty-|\/on-demand\.js/;
  await page.route(part, (route) => released.then(() => route.continue()));
  await page.goto('2-gate/');
  await type(DOTTED_NAME);
  await expect(log).toContainText('pod/nginx-1.29 created');
  await expect(log).not.toContainText('Kubernetes would refuse');
  const prefetch = page.waitForResponse('**/on-demand.js');
  release();
  await expect(log).toContainText('Kubernetes would refuse');

  await test.step('the referee works offline, once the page has prefetched the engine', async () => {
    await (await prefetch).finished();
    await page.context().setOffline(true);
    await type(`kubectl patch pod nginx -p '{"metadata":{"lables":{}}}'`);
    await expect(log).toContainText('A Pod has no field metadata.lables');
    await page.context().setOffline(false);
  });

  await test.step('a failed download isn’t taken for a refusal', async () => {
    await page.route(part, (route) => route.abort());
    await page.reload();
    await type('kubectl label node node-1 rack=a');
    await expect(log).toContainText('Couldn’t check whether Kubernetes accepts this Pod');
    await page.goto('about:blank');
    await page.unroute(part);
    consoleErrors.length = 0;
  });

  await test.step('the referee also loads from a file', async () => {
    await page.goto(pathToFileURL('dist/2-gate/index.html').href);
    await type(DOTTED_NAME);
    await expect(log).toContainText('must not contain dots');
    // On a file: URL, the browser logs each module that it blocks.
    await page.goto('about:blank');
    consoleErrors.length = 0;
  });
});
