import { afterEach, expect, test, vi } from 'vitest';
import {
  hasFailedLately,
  rememberFailure,
  restoreFailure,
} from '../../../../src/browser/state/run/container-failure.ts';
import { openBrowser } from '../saved-work/fake-browser.ts';

afterEach(() => void vi.unstubAllGlobals());

test.each([
  { isBoot: true, type: 'navigate', isKept: true },
  { isBoot: true, type: 'reload', isKept: false },
  { isBoot: false, type: 'reload', isKept: true },
])(
  'the next page knows why a WebContainer failed, unless a reload follows a failed boot: %j',
  async ({ isBoot, type, isKept }) => {
    await openBrowser();
    vi.stubGlobal('navigator', { onLine: true });
    vi.stubGlobal('performance', { getEntriesByType: () => [{ type }] });
    rememberFailure({ reason: 'Blocked.', isBoot });
    expect([restoreFailure(), hasFailedLately()]).toEqual([isKept ? 'Blocked.' : undefined, isKept]);
  },
);
