import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FakeClient, setUpFakePage, tearDownFakePage } from '../../../runtime/webcontainer/fake-client.ts';
import { stubEmptyWork } from '../../state/saved-work/fake-browser.ts';

let client: FakeClient;
beforeEach(async () => {
  client = new FakeClient();
  await setUpFakePage(client);
  vi.stubGlobal('HTMLElement', class {});
  vi.stubGlobal('fetch', async () => new Response('{ "engine": [] }'));
});
afterEach(tearDownFakePage);

/** Creates a card whose program is waiting for a WebContainer to boot. */
async function waitingCard() {
  const { chooseRuntime } = await import('../../../../src/browser/widgets/cell/node/choose-runtime.ts');
  const { prepareNode } = await import('../../../../src/browser/widgets/cell/node/node-runtime.tsx');
  const { Cell } = await import('../../../../src/browser/widgets/cell/cell.ts');
  const { PageStore } = await import('../../../../src/browser/state/run/page-store.ts');
  const { Runtimes } = await import('../../../../src/browser/state/run/runtimes.ts');
  const store = new PageStore(new Runtimes(async () => '{ "engine": [] }'));
  stubEmptyWork();
  const cell = new Cell({ key: 'cell.ts', original: '' }, store, async () => {});
  const start = async () => {
    chooseRuntime(store, 'webcontainer');
    const place = await prepareNode(cell, new AbortController().signal, () => {});
    return place?.container?.kind ?? 'sandbox';
  };
  const place = start();
  await vi.advanceTimersByTimeAsync(1_000);
  return { place, start, kind: store.runtimes.kind, notice: () => cell.notices.byName.value['runtime'] };
}

test('while a WebContainer boots, the card offers the sandbox, and switching back reuses that boot', async () => {
  const { place, start, notice } = await waitingCard();
  expect(notice()).toMatchObject({
    message: expect.stringContaining('Starting a WebContainer.'),
    actions: [{ label: 'Use a Web Worker' }],
  });
  notice()?.actions?.[0]?.press();
  expect(await place).toBe('sandbox');
  const again = start();
  await client.finishBoot();
  expect(await again).toBe('webcontainer');
  expect(notice()).toBeUndefined();
  expect(client.booted).toHaveLength(1);
});

test('if the WebContainer can’t run programs, the card says so and falls back to the sandbox', async () => {
  const { place, kind, notice } = await waitingCard();
  await client.finishBoot((container) => {
    container.answers = 'none';
  });
  await vi.advanceTimersByTimeAsync(40_000);
  expect([await place, kind.value]).toEqual(['sandbox', 'sandbox']);
  expect(notice()?.message).toMatch(/doesn’t run programs\..* Your program runs in a Web Worker instead\.$/);
});
