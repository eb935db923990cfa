import { test } from '@playwright/test';
import type { DrivenBrowser } from './driven-page.ts';
import { launchFirefox } from './firefox.ts';
import { launchWebKit } from './webkit.ts';

const browsers = {
  Firefox: { launch: launchFirefox, packages: 'firefox-esr' },
  WebKitGTK: { launch: launchWebKit, packages: 'webkit2gtk-driver and xvfb' },
};

/**
 * Starts one browser for the tests in a `describe`. If it isn't installed, they're skipped, since WebKitGTK only exists
 * on Linux. With REQUIRE_BROWSERS, which `.ci/run` sets, they fail instead.
 */
export function useBrowser(name: keyof typeof browsers): () => DrivenBrowser {
  const { launch, packages } = browsers[name];
  const missing = `${name} is missing. On Debian, install ${packages}.`;
  let browser: DrivenBrowser;
  test.describe.configure({ mode: 'default' });
  test.skip(!launch && !process.env['REQUIRE_BROWSERS'], missing);
  test.beforeAll(async () => {
    if (!launch) throw new Error(missing);
    browser = await launch();
  });
  test.afterAll(() => browser?.close());
  return () => browser;
}
