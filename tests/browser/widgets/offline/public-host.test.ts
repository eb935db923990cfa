import { afterEach, expect, test, vi } from 'vitest';
import { isPublicHost } from '../../../../src/browser/widgets/offline/public-host.ts';

afterEach(() => void vi.unstubAllGlobals());

test.each<[string, { cookie?: string; isPack?: boolean }, boolean]>([
  ['https://example.org/book/', {}, true],
  ['https://localhost.example.org/', {}, true],
  ['https://example.org/', { isPack: true }, false],
  ['https://example.org/', { cookie: 'one-pod-class=1' }, false],
  ['http://localhost:4321/', {}, false],
  ['http://book.localhost/', {}, false],
  ['http://127.0.0.1/', {}, false],
  ['http://[::1]/', {}, false],
  ['file:///book/index.html', {}, false],
])('isPublicHost at %s with %j is %s', (address, { cookie = '', isPack = false }, expected) => {
  vi.stubGlobal('location', new URL(address));
  vi.stubGlobal('document', { cookie, documentElement: { hasAttribute: () => isPack } });
  expect(isPublicHost()).toBe(expected);
});
