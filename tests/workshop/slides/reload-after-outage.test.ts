import { afterEach, expect, test, vi } from 'vitest';
import { reloadAfterOutage } from '../../../src/workshop/slides/reload-after-outage.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test.each([
  ['the browser’s error page', undefined, true],
  ['the book’s offline page', '/offline/', true],
  ['the slides', '/projector/', false],
])(
  'a window that shows %s is only reloaded if it needs to be, once the server is back',
  async (_, path, reloads) => {
    vi.useFakeTimers();
    const fetch = vi.fn().mockRejectedValue(new TypeError('Failed to fetch'));
    vi.stubGlobal('fetch', fetch);
    const location = {
      replace: vi.fn(),
      get pathname(): string {
        if (!path) throw new DOMException('Blocked a cross-origin frame', 'SecurityError');
        return path;
      },
    };
    reloadAfterOutage({ closed: false, location } as unknown as Window, '/projector/');
    await vi.advanceTimersToNextTimerAsync();
    expect(location.replace).not.toHaveBeenCalled();
    fetch.mockResolvedValue(new Response());
    await vi.advanceTimersToNextTimerAsync();
    expect(location.replace.mock.calls).toEqual(reloads ? [['/projector/']] : []);
  },
);
