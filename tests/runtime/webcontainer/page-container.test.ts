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
    words: expect.stringMatching(/taking longer than usual.* third-party cookies/),
  });
  await vi.advanceTimersByTimeAsync(1_000);
  expect(states.at(-1)?.kind).toBe('late');
  expect(await errorMessage).toMatch(/didn’t start within 60 s\..* third-party cookies/);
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
