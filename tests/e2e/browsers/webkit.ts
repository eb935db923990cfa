/** Drives Debian's WebKitGTK with WebKitWebDriver (W3C WebDriver over HTTP), on a virtual X display. */
import { type ChildProcess, spawn } from 'node:child_process';
import { findFreePort } from '@one-pod/simulator/internal/tests/free-port.ts';
import type { DrivenBrowser } from './driven-page.ts';
import { findExecutable } from './find-executable.ts';

const driver = findExecutable('WEBKIT_WEBDRIVER_PATH', 'WebKitWebDriver');
const xvfb = findExecutable('XVFB_PATH', 'Xvfb');

/** Starts the installed WebKitGTK. It's undefined if WebKitWebDriver or Xvfb is missing. */
export const launchWebKit = driver && xvfb ? () => start({ driver, xvfb }) : undefined;

const START_TIMEOUT_MS = 20_000;
/** WebDriver's code for the Enter key. */
const ENTER = '\uE007';
/**
 * A pause between hovering and double-clicking. Hovering starts the editor's download, which could delay the
 * first click and turn the double click into two single ones.
 */
const SETTLE = { type: 'pause', duration: 3_000 };
const CLICK = [
  { type: 'pointerDown', button: 0 },
  { type: 'pointerUp', button: 0 },
];

async function start(paths: { driver: string; xvfb: string }): Promise<DrivenBrowser> {
  const display = await openDisplay(paths.xvfb);
  const port = await findFreePort('127.0.0.1');
  const process_ = spawn(paths.driver, [`--port=${port}`], {
    // Xvfb has no graphics card, and emulating one takes longer than drawing without it.
    env: {
      ...process.env,
      DISPLAY: display.name,
      WEBKIT_DISABLE_COMPOSITING_MODE: '1',
      WEBKIT_SKIA_ENABLE_CPU_RENDERING: '1',
    },
    stdio: 'ignore',
  });
  const root = `http://127.0.0.1:${port}`;
  const created = await retry(() =>
    sendCommand<{ sessionId: string; capabilities: { browserName: string; browserVersion: string } }>(
      `${root}/session`,
      { capabilities: { alwaysMatch: { timeouts: { script: 60_000, pageLoad: 60_000 } } } },
    ),
  );
  const session = `${root}/session/${created.sessionId}`;
  const perform = (type: 'key' | 'pointer', actions: readonly object[]): Promise<unknown> =>
    sendCommand(`${session}/actions`, { actions: [{ id: type, type, actions }] });

  return {
    version: `WebKitGTK ${created.capabilities.browserVersion}`,
    newPage: async () => ({
      mouse: {
        click: (x, y) => perform('pointer', [{ type: 'pointerMove', x, y }, ...CLICK]),
        dblclick: (x, y) => perform('pointer', [{ type: 'pointerMove', x, y }, SETTLE, ...CLICK, ...CLICK]),
      },
      keyboard: {
        type: (text) =>
          perform(
            'key',
            [...text.replaceAll('\n', ENTER)].flatMap((value) => [
              { type: 'keyDown', value },
              { type: 'keyUp', value },
            ]),
          ),
      },
      async goto(url) {
        await sendCommand(`${session}/url`, { url });
        // The driver may answer before the page's modules have run.
        const script = `const [done] = arguments;
          document.readyState === 'complete' ? done() : addEventListener('load', () => done());`;
        await sendCommand(`${session}/execute/async`, { script, args: [] });
      },
      async evaluate(work, argument) {
        const script = `const [argument, done] = arguments;
          Promise.resolve().then(() => (${work})(argument)).then(
            (value) => done({ json: JSON.stringify(value) ?? 'null' }), (error) => done({ error: String(error) }));`;
        const outcome = await sendCommand<{ json: string } | { error: string }>(`${session}/execute/async`, {
          script,
          args: [argument ?? null],
        });
        if ('error' in outcome) throw new Error(outcome.error);
        return JSON.parse(outcome.json); // Sent as text, because WebKit's driver sorts an object's keys.
      },
    }),
    async close() {
      await fetch(session, { method: 'DELETE' }).catch(() => undefined);
      process_.kill();
      display.process.kill();
    },
  };
}

/** Starts Xvfb on a free display, and waits until it reports the display's number. */
async function openDisplay(xvfb: string): Promise<{ name: string; process: ChildProcess }> {
  const process_ = spawn(xvfb, ['-displayfd', '3', '-screen', '0', '1280x900x24', '-nolisten', 'tcp'], {
    stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
  });
  const number = await new Promise<string>((resolve, reject) => {
    let output = '';
    process_.stdio[3]?.on('data', (bytes: Buffer) => {
      output += bytes;
      if (output.endsWith('\n')) resolve(output.trim());
    });
    process_.once('exit', (code) => reject(new Error(`Xvfb ended with ${code}.`)));
  });
  return { name: `:${number}`, process: process_ };
}

/** Sends a WebDriver command and returns the response's `value`. Throws if the command fails. */
async function sendCommand<Value>(url: string, body: unknown): Promise<Value> {
  const response = await fetch(url, { method: 'POST', body: JSON.stringify(body) });
  const { value } = (await response.json()) as { value: Value & { error?: string; message?: string } };
  if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
  return value;
}

async function retry<Value>(work: () => Promise<Value>): Promise<Value> {
  for (const end = Date.now() + START_TIMEOUT_MS; ;) {
    try {
      return await work();
    } catch (error) {
      if (Date.now() > end) throw error;
      await new Promise((resolve) => setTimeout(resolve, 200));
    }
  }
}
