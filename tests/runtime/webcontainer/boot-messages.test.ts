import { afterEach, expect, test, vi } from 'vitest';
import {
  type BootFacts,
  browserOf,
  describeContainerError,
  describeLikelyCause,
  findUnsupportedReason,
} from '../../../src/runtime/webcontainer/boot-messages.ts';

const facts: BootFacts = {
  connected: false,
  hasKey: false,
  origin: 'https://book.example',
  online: true,
  browser: 'other',
};
const key = 'If this is your site, it may need a StackBlitz key for https://book.example.';

test.each<[string, Partial<BootFacts>, string]>([
  ['no network', { online: false }, 'You’re offline'],
  ['a warning of StackBlitz’s', { warning: 'No cookies' }, 'StackBlitz says: “No cookies.”'],
  ['an iPhone', { browser: 'iOS' }, 'don’t have enough memory'],
  ['Brave', { browser: 'Brave', connected: true }, 'Brave’s Shields may be blocking it.'],
  ['any other browser', { connected: true }, 'Allow third-party cookies for this page'],
  ['a key that may be missing', {}, key],
  [
    'a key that may be refused',
    { hasKey: true },
    'check that your StackBlitz key allows https://book.example.',
  ],
])('the message for a slow boot names the likely cause: %s', (_case, change, expected) => {
  expect(describeLikelyCause({ ...facts, ...change })).toContain(expected);
});

test.each(['Brave', 'other'] as const)(
  'cookies aren’t blamed if StackBlitz never answered (browser: %s)',
  (browser) => {
    const message = describeLikelyCause({ ...facts, browser });
    expect(message).toContain('Check your internet connection');
    expect(message).not.toContain('cookies');
  },
);

test('the API key isn’t blamed if it isn’t needed, or once StackBlitz has connected', () => {
  const local = { ...facts, origin: 'http://localhost:4321' };
  expect(describeLikelyCause(local)).not.toContain('key');
  expect(describeLikelyCause({ ...local, hasKey: true })).toContain(
    'your StackBlitz key allows http://localhost:4321',
  );
  expect(describeLikelyCause({ ...facts, connected: true })).not.toContain('key');
});

test.each([
  ['WebAssembly.instantiate(): Out of memory: wasm memory', 'The browser ran out of memory.'],
  [
    'SharedArrayBuffer transfer requires self.crossOriginIsolated',
    'two headers that this server doesn’t send',
  ],
  ['Failed to register a ServiceWorker: The user denied permission', 'Allow third-party cookies'],
  ['Invalid API key', `StackBlitz refused this site: “Invalid API key.” ${key}`],
  ['Something else!', 'StackBlitz says: “Something else!”'],
])('describeContainerError explains “%s”', (message, expected) => {
  expect(describeContainerError(message, facts)).toContain(expected);
});

const policies = {
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-embedder-policy': 'require-corp',
};
afterEach(() => void vi.unstubAllGlobals());

test.each([
  ['plain HTTP', false, policies, 'Browsers only allow WebContainers on HTTPS'],
  ['a server without the headers', true, {}, 'two headers that this server doesn’t send'],
  ['a browser that ignores them', true, policies, 'This browser doesn’t support WebContainers.'],
])(
  'findUnsupportedReason explains what’s missing with %s',
  async (_case, isSecureContext, headers, expected) => {
    vi.stubGlobal('crossOriginIsolated', false);
    vi.stubGlobal('isSecureContext', isSecureContext);
    vi.stubGlobal('location', new URL('https://book.example/'));
    vi.stubGlobal('fetch', async () => new Response(null, { headers }));
    expect(await findUnsupportedReason()).toContain(expected);
  },
);

test.each([
  ['iOS', { userAgent: 'Mozilla/5.0 (iPhone; CPU iPhone OS 26_0 like Mac OS X)', maxTouchPoints: 5 }],
  ['iOS', { userAgent: 'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7)', maxTouchPoints: 5 }],
  ['other', { userAgent: 'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7)', maxTouchPoints: 0 }],
  ['Brave', { userAgent: 'Chrome', maxTouchPoints: 0, brave: { isBrave: () => Promise.resolve(true) } }],
])('browserOf detects %s', async (browser, navigator) => {
  expect(await browserOf(navigator)).toBe(browser);
});
