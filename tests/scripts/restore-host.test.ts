import { expect, test, vi } from 'vitest';
import { Cluster, host } from '#engine';

const SETUP = '../../packages/simulator/tests/restore-host.ts';

test('the test setup resets the engine’s host, global stubs and fake timers between test files', async () => {
  const before = { host: { ...host }, Date, fetch };
  Object.assign(host, { files: { 'left.yaml': '' }, seed: 7, note: () => {}, send: null });
  new Cluster();
  vi.stubGlobal('fetch', undefined).useFakeTimers();
  await import(`${SETUP}?again`);
  expect({ host, Date, fetch }).toEqual(before);
});
