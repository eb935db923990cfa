/**
 * Tests a step's performance by counting runs and layouts, which don't depend on the machine. For timings,
 * use `npm run bench -- close-up`.
 */
import type { Locator, Page } from '@playwright/test';
import type { Program } from '../../src/runtime/protocol.ts';
import { closeUpOf, liveCloseUp, setControl } from './close-up-controls.ts';
import { expect, firstVisit, test, waitForPrefetches } from './fixtures.ts';
import { openMap, playerOf, scorePage } from './run-column.ts';
import { kubectl, lastAnswer } from './terminal.ts';

test.use(firstVisit);

declare global {
  interface Window {
    /**
     * A spy on the sandboxes' MessagePorts. `programs` lists the programs that the card has sent. While `held`
     * is an array, the sandboxes' replies queue there instead of being delivered.
     */
    sandboxPort: { programs: string[]; held: (() => void)[] | undefined };
  }
}

/** Logs when a worker starts a program, or can't be reset after one. Also runs in the sandbox's frame. */
function logWorkers(): void {
  window.Worker = class extends Worker {
    constructor(...values: ConstructorParameters<typeof Worker>) {
      super(...values);
      this.addEventListener('message', ({ data }) => {
        if (data?.type === 'started') console.info('worker started');
        if (data?.type === 'reset' && !data.isClean) console.info('worker spoiled');
      });
    }
  };
}

test.describe('with warmed-up workers', () => {
  test.use({ warmsUp: true });

  test('a worker can be reused after a program that loads parts of the engine on demand', async ({
    page,
  }) => {
    const log: string[] = [];
    page.on('console', (message) => message.text().startsWith('worker ') && log.push(message.text()));
    await page.addInitScript(logWorkers);
    await page.goto('7-life/rollout/');
    await setControl(await closeUpOf(page), 'preStopSeconds', 5, 'mouse');
    await expect.poll(() => log.slice(0, 2)).toEqual(['worker started', 'worker started']);
  });
});

function tapSandboxPort(): void {
  if (window !== top) return;
  const tap: Window['sandboxPort'] = (window.sandboxPort = { programs: [], held: undefined });
  const { postMessage } = MessagePort.prototype;
  MessagePort.prototype.postMessage = function (this: MessagePort, ...values: [{ program?: Program }?]) {
    const program = values[0]?.program;
    // Leave out the replays that follow an edit to the later steps, because a second sandbox runs them at any time.
    if (program && program.entry !== 'one-pod-continue.ts') tap.programs.push(JSON.stringify(program));
    Reflect.apply(postMessage, this, values);
  };
  const { set } = Object.getOwnPropertyDescriptor(MessagePort.prototype, 'onmessage') ?? {};
  Object.defineProperty(MessagePort.prototype, 'onmessage', {
    set(listener: (event: MessageEvent) => void) {
      set?.call(this, (event: MessageEvent) => {
        if (tap.held) tap.held.push(() => listener(event));
        else listener(event);
      });
    },
  });
}

/** Opens step 14, and moves a control once so that everything has loaded. Returns the close-up. */
async function openScore(page: Page, open = closeUpOf): Promise<Locator> {
  await page.addInitScript(tapSandboxPort);
  await page.goto(scorePage);
  const closeUp = await open(page);
  await setControl(closeUp, 'favorite', 'node-3', 'mouse');
  await waitForPrefetches(page);
  await page.evaluate(() => Object.assign(window.sandboxPort, { programs: [] }));
  return closeUp;
}

/** Chooses the plugin's favorite node without scrolling or focusing, and returns its button. */
async function favor(closeUp: Locator, node: string): Promise<Locator> {
  const button = closeUp.locator('[data-setting="favorite"] button', { hasText: node });
  await button.dispatchEvent('click');
  return button;
}

const holdRun = (page: Page): Promise<void> => page.evaluate(() => void (window.sandboxPort.held = []));

const releaseRun = (page: Page): Promise<void> =>
  page.evaluate(() => {
    const { held = [] } = window.sandboxPort;
    window.sandboxPort.held = undefined;
    for (const deliver of held) deliver();
  });

test('a control stays responsive during a slow run, and only its latest value runs next', async ({
  page,
}) => {
  const closeUp = await openScore(page);
  await holdRun(page);
  for (const node of ['node-1', 'none', 'node-3', 'node-2'])
    await expect(await favor(closeUp, node)).toHaveAttribute('aria-pressed', 'true');
  const caption = closeUp.locator('.close-up-caption');
  await expect(closeUp.getByText('Running…')).toBeVisible();
  await expect(caption, 'the old caption is dimmed').toHaveCSS('opacity', '0.5');
  await releaseRun(page);
  await expect(closeUp).not.toHaveAttribute('aria-busy');
  await expect(closeUp.getByText('Running…')).toBeHidden();
  await expect(caption).toHaveCSS('opacity', '1');
  const { programs } = await page.evaluate(() => window.sandboxPort);
  expect(programs.map((text) => /const favorite = '(.*?)'/.exec(text)?.[1])).toEqual(['node-1', 'node-2']);
  await expect(caption).toContainText('node-2');

  await test.step('the terminal uses the new run, and only a command that writes changes the picture', async () => {
    const drawing = closeUp.locator('.close-up-stage');
    const before = await drawing.textContent();
    await kubectl(page, 'get pods -o wide');
    await expect(lastAnswer(page)).toContainText('node-2');
    expect(await drawing.textContent()).toBe(before);
    for (const line of ['delete pod nginx --now', 'cordon node-2', 'run nginx --image nginx'])
      await kubectl(page, line);
    await expect(closeUp).toContainText('Showing the cluster after your commands.');
    await expect(closeUp.locator('.close-up-controls')).toHaveAttribute('data-elsewhere');
    await expect(lastAnswer(page)).toHaveText('pod/nginx created');
  });

  await test.step('the map uses the new run after a control moves', async () => {
    await setControl(closeUp, 'favorite', 'node-1', 'keyboard');
    await openMap(page);
    await expect(playerOf(page)).toContainText('as ready');
  });
});

test('moving a control while reading causes no layout for the control, and one for the result', async ({
  page,
}) => {
  const closeUp = await openScore(page, liveCloseUp);
  await page.clock.install();
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable');
  /** Returns the number of layouts so far. The screenshot forces a frame, even while timers are paused. */
  const layouts = async (): Promise<number> => {
    await devtools.send('Page.captureScreenshot');
    const { metrics } = await devtools.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'LayoutCount')?.value ?? Number.NaN;
  };
  // Pause the timers, or “Running…” would appear on a busy machine and cause another layout.
  await page.clock.pauseAt(Date.now() + 60_000);
  await favor(closeUp, 'node-1');
  await expect(closeUp).not.toHaveAttribute('aria-busy');
  await holdRun(page);
  const atRest = await layouts();
  await favor(closeUp, 'node-2');
  const afterControl = await layouts();
  await releaseRun(page);
  await expect(closeUp.locator('.close-up-caption')).toContainText('node-2');
  expect([afterControl - atRest, (await layouts()) - afterControl]).toEqual([0, 1]);
});
