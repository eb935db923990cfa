/** Tests the loader for the parts of a page that load later. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { load, loadForAction, loadQuietly } from '../../../../src/browser/base/loading/load.ts';

const shown = vi.hoisted(() => {
  vi.resetModules();
  return [] as string[];
});
vi.mock('../../../../src/browser/base/loading/missing-parts.ts', () => ({
  showMissingParts: (names: string[]) => shown.push(names.join()),
}));

let window: EventTarget;
beforeEach(() => {
  vi.useFakeTimers();
  vi.spyOn(console, 'warn').mockImplementation(() => {});
  window = new EventTarget();
  vi.stubGlobal('addEventListener', window.addEventListener.bind(window));
  shown.length = 0;
});
afterEach(() => void vi.useRealTimers().unstubAllGlobals().restoreAllMocks());

test('a missing part is named until it has loaded, which happens as soon as the browser is online', async () => {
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

/** Returns a download that works once it has failed `failures` times. */
const failing = (failures: number) => async (): Promise<string> =>
  failures-- > 0 ? Promise.reject() : 'the part';

test('neither a single failure nor a part that loads quietly gets a banner', async () => {
  const parts = Promise.all([load('the map', failing(1)), loadQuietly(failing(3))]);
  await vi.runAllTimersAsync();
  expect([await parts, shown]).toEqual([['the part', 'the part'], []]);
});

test.each([
  { failures: 2, event: 'pointermove', isStillWanted: false, part: 'the part' },
  { failures: 2, event: 'keydown', isStillWanted: false, part: undefined },
  { failures: 2, event: 'keydown', isStillWanted: true, part: 'the part' },
  { failures: 0, event: 'keydown', isStillWanted: false, part: 'the part' },
])(
  'loadForAction gives $part after $failures failures and a $event (still wanted: $isStillWanted)',
  async ({ failures, event, isStillWanted, part }) => {
    const download = failing(failures);
    const slowly = (): Promise<string> => new Promise((resolve) => setTimeout(resolve, 100)).then(download);
    const loading = loadForAction('the dialog', slowly, () => isStillWanted);
    for (const ms of [50, 100]) {
      await vi.advanceTimersByTimeAsync(ms);
      window.dispatchEvent(new Event(event));
    }
    await vi.runAllTimersAsync();
    expect(await loading).toBe(part);
  },
);
