/** Tests a card's notices while its program waits for a WebContainer (Node.js in the browser) or for npm. */

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Cell } from '../../../../src/browser/widgets/cell/cell.ts';
import { FakeClient, setUpFakePage, tearDownFakePage } from '../../../runtime/webcontainer/fake-client.ts';
import { stubEmptyWork } from '../../state/saved-work/fake-browser.ts';

let client: FakeClient;
let cell: Cell;
let runs: number;
let runController: AbortController;
let start: (imported: string) => Promise<boolean>;

const notice = () => cell.notices.byName.value['node'] ?? cell.notices.byName.value['runtime'];
const noticeText = (): string | undefined => notice()?.message;

beforeEach(async () => {
  client = new FakeClient();
  await setUpFakePage(client);
  vi.stubGlobal('HTMLElement', class {});
  const { prepareNode } = await import('../../../../src/browser/widgets/cell/node/node-runtime.tsx');
  const { Cell } = await import('../../../../src/browser/widgets/cell/cell.ts');
  const { PageStore } = await import('../../../../src/browser/state/run/page-store.ts');
  const { Runtimes } = await import('../../../../src/browser/state/run/runtimes.ts');
  runs = 0;
  start = async (imported) => {
    const store = new PageStore(new Runtimes(async () => '{ "engine": [] }', 'automatic'));
    stubEmptyWork();
    cell = new Cell(
      { key: 'cell.ts', original: `import '${imported}';` },
      store,
      () => new Promise(() => {}),
    );
    void cell.run();
    runController = cell.runs.running.value as AbortController;
    return (await prepareNode(cell, runController.signal, () => runs++))?.runtime !== undefined;
  };
});
afterEach(tearDownFakePage);

test('if a WebContainer starts after its timeout, the card offers to rerun the program in it', async () => {
  const started = start('node:http');
  await vi.advanceTimersByTimeAsync(60_000);
  expect(await started).toBe(false);
  expect(noticeText()).toMatch(/server is simulated.* The WebContainer didn’t start within 60 s\./);
  await client.finishBoot();
  expect(noticeText()).toBe('The WebContainer has started after all.');
  notice()?.actions?.[0]?.press();
  expect(runs).toBe(1);
});

test('code from a link only gets Node.js after the reader has agreed', async () => {
  const { prepareNode } = await import('../../../../src/browser/widgets/cell/node/node-runtime.tsx');
  const own = start('node:os');
  await client.finishBoot();
  expect(await own).toBe(true);
  const runLink = (text: string) => {
    cell.draft.show(text, { kind: 'link', waitsForRun: true });
    cell.draft.allowRuns();
    return prepareNode(cell, runController.signal, () => runs++);
  };
  expect(await runLink("import 'node:http';")).toEqual({ timeoutMs: 30_000 });
  expect(noticeText()).toContain('lets it use the internet');
  notice()?.actions?.[0]?.press();
  expect(runs).toBe(1);
  expect((await prepareNode(cell, runController.signal, () => {}))?.runtime?.kind).toBe('webcontainer');
  expect(await runLink("import 'node:net';")).toBeUndefined();
});

test('an installation ends when npm exits, although its output stays open', async () => {
  const started = start('yaml');
  await client.finishBoot();
  client.booted[0]?.spawned.find(({ command }) => command.startsWith('npm'))?.exit(0);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(await started).toBe(true);
});

test('Stop ends the installation of packages', async () => {
  const started = start('yaml');
  await client.finishBoot();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(noticeText()).toContain('Installing yaml from npm.');
  runController.abort();
  expect(await started).toBe(false);
  expect(cell.status.value?.text).toBe('Stopped');
  expect(client.booted[0]?.spawned.find(({ command }) => command.startsWith('npm'))?.isKilled).toBe(true);
});

test('a WebContainer error ends the installation of packages, and its message is shown', async () => {
  const started = start('yaml');
  await client.finishBoot();
  await vi.advanceTimersByTimeAsync(1_000);
  client.booted[0]?.fail({ message: 'The kernel is gone' });
  expect(await started).toBe(false);
  expect(noticeText()).toContain('StackBlitz says: “The kernel is gone.”');
});

test('skipping the wait for a WebContainer falls back to a simulated node:http server', async () => {
  const started = start('node:http');
  await vi.advanceTimersByTimeAsync(1_000);
  notice()?.actions?.[0]?.press();
  expect(await started).toBe(false);
  expect(noticeText()).toContain('This server is simulated');
});

test('after Run, edits also run in the WebContainer, but never purpose an npm install', async () => {
  const { prepareNode } = await import('../../../../src/browser/widgets/cell/node/node-runtime.tsx');
  const type = async (text: string) => {
    cell.draft.write(text);
    return (await prepareNode(cell, runController.signal, () => {}, false))?.runtime?.kind ?? 'sandbox';
  };
  const started = start('node:crypto');
  expect(await type("import 'node:crypto';")).toBe('sandbox');
  await client.finishBoot();
  await started;
  expect([await type("import 'node:os';"), await type("import 'yam';")]).toEqual(['webcontainer', 'sandbox']);
  expect(noticeText()).toContain('Press Run');
  cell.draft.write('');
  expect(noticeText()).toBeUndefined();
  await type("import 'yam';");
  cell.notices.show('runtime', undefined);
  await type("import 'yam'; // A closed notice stays closed.");
  expect(noticeText()).toBeUndefined();
});

test('while a shell is open, typing runs in the sandbox, and Run closes the shell', async () => {
  const { prepareNode } = await import('../../../../src/browser/widgets/cell/node/node-runtime.tsx');
  const runtimeOf = async (isPressed: boolean): Promise<string> =>
    (await prepareNode(cell, runController.signal, () => {}, isPressed))?.runtime?.kind ?? 'sandbox';
  const started = start('node:os');
  await client.finishBoot();
  await started;
  const shell = new AbortController();
  cell.store.runtimes.shell = shell;
  expect(await runtimeOf(false)).toBe('sandbox');
  expect(await runtimeOf(true)).toBe('webcontainer');
  expect(shell.signal.aborted).toBe(true);
  expect(await runtimeOf(false)).toBe('webcontainer');
});
