/** Tests the loader for the parts of a page that load later. */
import { afterEach, expect, test, vi } from 'vitest';
import { load } from '../../../../src/browser/base/loading/load.ts';

const shown = vi.hoisted(() => {
  vi.resetModules();
  return [] as string[];
});
vi.mock('../../../../src/browser/base/loading/missing-parts.ts', () => ({
  showMissingParts: (names: string[]) => shown.push(names.join()),
}));

afterEach(() => void vi.useRealTimers().unstubAllGlobals().restoreAllMocks());

test('a missing part is named until it has loaded, which happens as soon as the browser is online', async () => {
  vi.useFakeTimers();
  vi.spyOn(console, 'warn').mockImplementation(() => {});
  const window = new EventTarget();
  vi.stubGlobal('addEventListener', window.addEventListener.bind(window));
  const offline = new Set(['the editor', 'the map']);
  const loaded: string[] = [];
  for (const name of offline)
    void load(name, async () => (offline.has(name) ? Promise.reject() : name)).then((part) =>
      loaded.push(part),
    );
  await vi.advanceTimersByTimeAsync(12_000);
  expect([shown.at(-1), loaded]).toEqual(['the editor,the map', []]);

  offline.delete('the map');
  await vi.advanceTimersByTimeAsync(5_000);
  expect([shown.at(-1), loaded]).toEqual(['the editor', ['the map']]);

  offline.clear();
  window.dispatchEvent(new Event('online'));
  await vi.advanceTimersByTimeAsync(0);
  expect([shown.at(-1), loaded]).toEqual(['', ['the map', 'the editor']]);
});
