import { afterEach, expect, test, vi } from 'vitest';

afterEach(() => {
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
  vi.resetModules();
});

const desktop = {
  key: 'a-key' as string | undefined,
  webContainers: '',
  siteDefault: undefined as string | undefined,
  saved: undefined as string | undefined,
  failedHoursAgo: 25,
  protocol: 'https:',
  cookie: '',
  userAgent: 'Chrome',
  isChromium: true,
  isIsolated: true,
  onLine: true,
  isTablet: false,
  isPack: false,
};
type Visit = Partial<typeof desktop>;

function importForVisit(visit: Visit) {
  const { key, siteDefault, saved, protocol, cookie, userAgent, onLine, ...facts } = { ...desktop, ...visit };
  vi.stubEnv('PUBLIC_WEBCONTAINER_KEY', key);
  vi.stubEnv('PUBLIC_WEBCONTAINERS', facts.webContainers);
  vi.stubEnv('PUBLIC_DEFAULT_RUNTIME', siteDefault);
  const failedAt = String(Date.now() - facts.failedHoursAgo * 3_600_000);
  vi.stubGlobal('localStorage', {
    getItem: (name: string) => (name === 'one-pod.runtime' ? saved : failedAt),
  });
  vi.stubGlobal('location', { protocol });
  vi.stubGlobal('crossOriginIsolated', facts.isIsolated);
  vi.stubGlobal('navigator', { userAgent, onLine, ...(facts.isChromium && { userAgentData: {} }) });
  vi.stubGlobal('matchMedia', () => ({ matches: facts.isTablet }));
  vi.stubGlobal('document', { cookie, documentElement: { hasAttribute: () => facts.isPack } });
  return import('../../../../src/browser/state/run/chosen-runtime.ts');
}

test.each<[Visit, string]>([
  [{}, 'automatic'],
  [{ siteDefault: 'deno' }, 'automatic'],
  [{ siteDefault: 'sandbox' }, 'sandbox'],
  [{ siteDefault: 'sandbox', saved: 'automatic' }, 'automatic'],
  [{ siteDefault: 'webcontainer' }, 'webcontainer'],
  [{ siteDefault: 'webcontainer', saved: 'sandbox' }, 'sandbox'],
  [{ siteDefault: 'webcontainer', protocol: 'file:' }, 'sandbox'],
  [{ siteDefault: 'webcontainer', failedHoursAgo: 23 }, 'sandbox'],
  [{ siteDefault: 'webcontainer', isPack: true }, 'sandbox'],
  [{ siteDefault: 'webcontainer', userAgent: 'iPhone Mobile' }, 'sandbox'],
  [{ saved: 'webcontainer', isPack: true, isTablet: true }, 'webcontainer'],
  [{ saved: 'webcontainer', key: '' }, 'sandbox'],
  [{ key: '', webContainers: 'on' }, 'automatic'],
])('with %j, programs run in: %s', async (visit, expected) => {
  expect((await importForVisit(visit)).chosenRuntime()).toBe(expected);
});

test.each<[Visit, boolean]>([
  [{}, true],
  [{ key: undefined, cookie: 'one-pod-start=1' }, true],
  [{ key: undefined }, false],
  [{ key: '' }, false],
  [{ key: undefined, webContainers: 'on' }, true],
  [{ key: '', webContainers: 'on' }, true],
  [{ key: '', webContainers: 'on', isIsolated: false }, false],
  [{ key: '', webContainers: 'on', isPack: true }, false],
  [{ isPack: true }, false],
  [{ userAgent: 'Android' }, false],
  [{ isTablet: true }, false],
  [{ isChromium: false }, false],
  [{ isIsolated: false }, false],
  [{ onLine: false }, false],
  [{ failedHoursAgo: 23 }, false],
])('with %j, Automatic tries a WebContainer: %s', async (visit, expected) => {
  expect((await importForVisit(visit)).shouldTryWebContainer()).toBe(expected);
});
