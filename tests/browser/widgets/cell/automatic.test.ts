/** Tests what happens to a WebContainer that the "Automatic" runtime setting gives up on. */
import { afterEach, expect, test, vi } from 'vitest';
import { FakeClient, setUpFakePage, tearDownFakePage } from '../../../runtime/webcontainer/fake-client.ts';

const PROOF = '../../../../src/runtime/webcontainer/proof.ts';
afterEach(() => {
  vi.doUnmock(PROOF);
  tearDownFakePage();
});

async function openPageWithBootingContainer() {
  const [client, setItem] = [new FakeClient(), vi.fn()];
  await setUpFakePage(client);
  vi.doMock(PROOF, () => ({ verifyContainer: async () => {} }));
  vi.stubGlobal('localStorage', { setItem, removeItem() {} });
  vi.stubGlobal('console', { ...console, info() {} });
  Object.assign(document, { cookie: '', querySelector: () => null });
  const { retryContainer, tryContainer } = await import(
    '../../../../src/browser/widgets/cell/node/automatic.ts'
  );
  const { claimContainer } = await import('../../../../src/browser/widgets/cell/node/container.ts');
  const { Runtimes } = await import('../../../../src/browser/state/run/runtimes.ts');
  const runtimes = new Runtimes(async () => '{ "engine": [] }', 'automatic');
  void tryContainer(runtimes);
  const outcome = async () => {
    await vi.advanceTimersByTimeAsync(0);
    const isFailureSaved = setItem.mock.calls.length > 0;
    return { state: runtimes.automatic.value, isTornDown: client.booted[0]?.isTornDown, isFailureSaved };
  };
  return { client, runtimes, outcome, retryContainer, tryContainer, claimContainer };
}

test.each([false, true])(
  'a WebContainer that boots too late is freed, unless a program has asked for it: %s',
  async (isClaimed) => {
    const { client, runtimes, outcome, claimContainer } = await openPageWithBootingContainer();
    await vi.advanceTimersByTimeAsync(61_000);
    if (isClaimed) claimContainer(runtimes);
    await client.finishBoot();
    expect(await outcome()).toEqual({ state: 'failed', isTornDown: !isClaimed, isFailureSaved: true });
  },
);

test('each failure has its reason, and trying again continues a late boot or replaces a broken container', async () => {
  const { client, runtimes, outcome, retryContainer } = await openPageWithBootingContainer();
  for (let tries = 0; tries < 2; tries++) {
    await vi.advanceTimersByTimeAsync(59_000);
    expect(runtimes.failure.value).toBeUndefined();
    await vi.advanceTimersByTimeAsync(2_000);
    expect(runtimes.failure.value).toContain('didn’t start within 60 s');
    void retryContainer(runtimes);
  }
  await client.finishBoot();
  expect(await outcome()).toMatchObject({ state: { kind: 'webcontainer' }, isTornDown: false });

  client.booted[0]?.fail({ message: 'The kernel is gone' });
  expect(runtimes.failure.value).toContain('The kernel is gone');
  void retryContainer(runtimes);
  await client.finishBoot();
  expect(await outcome()).toMatchObject({ state: { kind: 'webcontainer' }, isTornDown: true });
  expect(client.booted).toHaveLength(2);
});

test('a WebContainer stuck in the reader’s endless loop is replaced, without recording a runtime failure', async () => {
  const { client, runtimes, outcome, tryContainer } = await openPageWithBootingContainer();
  await client.finishBoot();
  runtimes.node?.onStuck?.();
  expect(await outcome()).toEqual({ state: 'untried', isTornDown: true, isFailureSaved: false });
  void tryContainer(runtimes);
  await client.finishBoot();
  expect(runtimes.automatic.value).toMatchObject({ kind: 'webcontainer' });
});
