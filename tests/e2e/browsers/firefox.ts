/** Drives Debian's Firefox ESR with puppeteer-core, over WebDriver BiDi. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { launch, type Page } from 'puppeteer-core';
import type { DrivenBrowser } from './driven-page.ts';
import { findExecutable } from './find-executable.ts';

const executablePath = findExecutable('FIREFOX_PATH', 'firefox-esr', 'firefox');

/** Starts the installed Firefox. It's undefined if Firefox isn't installed. */
export const launchFirefox = executablePath ? () => start(executablePath) : undefined;

/**
 * Opens `url`, and waits until it has loaded. If the previous page is still loading a frame, such as the sandbox,
 * Firefox reports that frame's aborted load as an error of the navigation, which continues anyway.
 */
async function navigate(page: Page, url: string): Promise<void> {
  const previous = await page.evaluate('performance.timeOrigin');
  await page.goto(url).catch((error: Error) => {
    if (!error.message.includes('NS_BINDING_ABORTED')) throw error;
    return page.waitForFunction(
      `performance.timeOrigin !== ${previous} && document.readyState === 'complete'`,
    );
  });
}

async function start(executablePath: string): Promise<DrivenBrowser> {
  // This proxy rejects all traffic that isn't for localhost, so Firefox only reaches the tests' servers.
  const proxy = createServer((_request, response) => response.writeHead(403).end());
  proxy.on('connect', (_request, socket) => socket.destroy());
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const { port } = proxy.address() as AddressInfo;
  const extraPrefsFirefox = {
    'network.proxy.type': 1,
    'network.proxy.http': '127.0.0.1',
    'network.proxy.http_port': port,
    'network.proxy.ssl': '127.0.0.1',
    'network.proxy.ssl_port': port,
  };
  const browser = await launch({ browser: 'firefox', executablePath, headless: true, extraPrefsFirefox });
  return {
    version: await browser.version(),
    newPage: async () => {
      const page = await browser.newPage();
      page.setDefaultTimeout(60_000);
      await page.setViewport({ width: 1280, height: 800 });
      return {
        mouse: {
          click: (x, y) => page.mouse.click(x, y),
          dblclick: (x, y) => page.mouse.click(x, y, { count: 2 }),
        },
        keyboard: page.keyboard,
        goto: (url) => navigate(page, url),
        // Pass values as JSON text, because BiDi only sends an object once if it's referenced twice.
        evaluate: async (work, argument) =>
          JSON.parse(
            (await page.evaluate(
              `Promise.resolve((${work})(${JSON.stringify(argument)})).then((value) => JSON.stringify(value) ?? 'null')`,
            )) as string,
          ),
      };
    },
    async close() {
      await browser.close();
      proxy.closeAllConnections();
      proxy.close();
    },
  };
}
