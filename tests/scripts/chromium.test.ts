import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { expect, test } from 'vitest';
import { defaultInstallPaths, listCandidates } from '../../scripts/chromium.ts';

test.each([
  ['darwin', {}, '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome'],
  ['darwin', { HOME: '/Users/ada' }, '/Users/ada/Applications/Chromium.app/Contents/MacOS/Chromium'],
  ['win32', { PROGRAMFILES: 'C:/Program Files' }, 'C:/Program Files/Google/Chrome/Application/chrome.exe'],
  ['win32', { LOCALAPPDATA: 'D:/Local' }, 'D:/Local/Google/Chrome/Application/chrome.exe'],
] as const)('defaultInstallPaths on %s with %j includes %s', (platform, environment, path) => {
  expect(defaultInstallPaths(environment, platform)).toContain(join(path));
});

test('Playwright’s pinned Chromium is preferred to the system’s browsers', () => {
  const order = [chromium.executablePath(), join('bin', 'chromium'), join('bin', 'google-chrome')];
  expect(listCandidates({ PATH: 'bin' }).filter((path) => order.includes(path))).toEqual(order);
});
