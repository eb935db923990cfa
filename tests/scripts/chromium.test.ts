import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { defaultInstallPaths, findChromium } from '../../scripts/chromium.ts';

const installed = vi.hoisted(() => new Set<string>());
vi.mock('@playwright/test', () => ({ chromium: { executablePath: () => 'pinned' } }));
vi.mock('node:fs', () => ({
  constants: {},
  accessSync(path: string) {
    if (!installed.has(path)) throw new Error('ENOENT');
  },
}));

test('findChromium prefers Playwright’s pinned download to the system’s browser', () => {
  installed.add(join('bin', 'chromium'));
  expect(findChromium({ PATH: 'bin' })).toBe(join('bin', 'chromium'));
  installed.add('pinned');
  expect(findChromium({ PATH: 'bin' })).toBe('pinned');
});

test.each([
  ['darwin', {}, '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome'],
  ['darwin', { HOME: '/Users/ada' }, '/Users/ada/Applications/Chromium.app/Contents/MacOS/Chromium'],
  ['win32', { PROGRAMFILES: 'C:/Program Files' }, 'C:/Program Files/Google/Chrome/Application/chrome.exe'],
  ['win32', { LOCALAPPDATA: 'D:/Local' }, 'D:/Local/Google/Chrome/Application/chrome.exe'],
] as const)('defaultInstallPaths on %s with %j includes %s', (platform, environment, path) => {
  expect(defaultInstallPaths(environment, platform)).toContain(join(path));
});
