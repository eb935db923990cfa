/**
 * Tests the page's shared WebContainer with a fake client. tests/e2e/page-container.spec.ts uses a browser.
 */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { ContainerState } from '../../../src/runtime/webcontainer/page-container.ts';
import { FakeClient, setUpFakePage, tearDownFakePage } from './fake-client.ts';

let client: FakeClient;
let states: ContainerState[];
let page: typeof import('../../../src/runtime/webcontainer/page-container.ts');

beforeEach(async () => {
  client = new FakeClient();
  await setUpFakePage(client);
  page = await import('../../../src/runtime/webcontainer/page-container.ts');
  states = [];
  page.followContainer((state) => states.push(state));
});
afterEach(tearDownFakePage);

/** Resolves to the error message of a failed boot, or to '' if it succeeds. */
const errorMessageOf = (booting: Promise<unknown>): Promise<string> =>
  booting.then(
    () => '',
    (error: Error) => error.message,
  );

test('all callers of pageContainer share one boot', async () => {
  const both = Promise.all([page.pageContainer(), page.pageContainer()]);
  await client.finishBoot();
  const [first, second] = await both;
  expect(second).toBe(first);
  expect(await page.pageContainer()).toBe(first);
  expect(client.booted).toEqual([first]);
});

test('a slow boot reports progress and times out after 60 s, but the container is used if it starts later', async () => {
  const errorMessage = errorMessageOf(page.pageContainer());
  await vi.advanceTimersByTimeAsync(14_000);
  expect(states.at(-1)).toMatchObject({
    kind: 'starting',
    words: expect.stringContaining('Starting a WebContainer.'),
  });
  await vi.advanceTimersByTimeAsync(45_000);
  expect(states.at(-1)).toMatchObject({
    kind: 'starting',
    words: expect.stringMatching(/taking longer than usual.* internet connection/),
  });
  await vi.advanceTimersByTimeAsync(1_000);
  expect(states.at(-1)?.kind).toBe('late');
  expect(await errorMessage).toMatch(/didn’t start within 60 s\..* internet connection/);
  await client.finishBoot();
  expect(states.at(-1)).toEqual({ kind: 'running' });
  expect(await page.pageContainer()).toBe(client.booted[0]);
  expect(client.booted).toHaveLength(1);
});

test('an internal error is reported, and a restart boots a new container', async () => {
  const booting = page.pageContainer();
  await client.finishBoot();
  await booting;
  client.booted[0]?.fail({ message: 'The kernel is gone' });
  expect(states.at(-1)).toEqual({
    kind: 'broken',
    words: 'The WebContainer has a problem. StackBlitz says: “The kernel is gone.”',
  });
  const again = page.restartContainer();
  await client.finishBoot();
  expect(await again).toBe(client.booted[1]);
  expect(states.at(-1)).toEqual({ kind: 'running' });
});

test('the commands are mounted even if chmod can’t be spawned', async () => {
  const { projectContainer } = await import('../../../src/runtime/webcontainer/project.ts');
  const mounting = projectContainer({ load: async () => '' }, ['commands']);
  const spawn = vi.fn().mockRejectedValue(new Error('no such command'));
  await client.finishBoot((container) => Object.assign(container, { spawn }));
  expect(await mounting).toBe(client.booted[0]);
  expect(spawn).toHaveBeenCalledWith('chmod', expect.anything());
});

test('a boot that hangs after the frame has answered needs a reload, and isn’t waited for again', async () => {
  let receive = (_event: object): void => {};
  vi.stubGlobal('addEventListener', (_type: string, listener: typeof receive) => (receive = listener));
  const errorMessage = errorMessageOf(page.pageContainer());
  await vi.advanceTimersByTimeAsync(60_000);
  expect(page.needsReload()).toBe(false);
  receive({ origin: 'https://stackblitz.com', data: { type: 'init' } });
  expect(page.needsReload()).toBe(true);
  page.allowRetry();
  expect(await errorMessageOf(page.pageContainer())).toBe(await errorMessage);
  await client.finishBoot();
  expect(page.needsReload()).toBe(false);
});

test('a boot that fails after a teardown needs a reload, but a first boot that fails doesn’t', async () => {
  const boot = vi.spyOn(client, 'boot').mockRejectedValueOnce(new Error('No kernel'));
  expect(await errorMessageOf(page.pageContainer())).not.toContain('reload');
  expect(page.needsReload()).toBe(false);
  void page.pageContainer();
  await client.finishBoot();
  boot.mockRejectedValue(new Error('The teardown failed'));
  expect(await errorMessageOf(page.restartContainer())).toBe(
    'The WebContainer didn’t start. StackBlitz says: “The teardown failed.” To try again, reload the page.',
  );
  expect(page.needsReload()).toBe(true);
});
