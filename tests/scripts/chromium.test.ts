import { join } from 'node:path';
import { expect, test } from 'vitest';
import { defaultInstallPaths } from '../../scripts/chromium.ts';

test.each([
  ['darwin', {}, '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome'],
  ['darwin', { HOME: '/Users/ada' }, '/Users/ada/Applications/Chromium.app/Contents/MacOS/Chromium'],
  ['win32', { PROGRAMFILES: 'C:/Program Files' }, 'C:/Program Files/Google/Chrome/Application/chrome.exe'],
  ['win32', { LOCALAPPDATA: 'D:/Local' }, 'D:/Local/Google/Chrome/Application/chrome.exe'],
] as const)('defaultInstallPaths on %s with %j includes %s', (platform, environment, path) => {
  expect(defaultInstallPaths(environment, platform)).toContain(join(path));
});
