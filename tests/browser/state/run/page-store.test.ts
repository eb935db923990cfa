import { effect } from '@preact/signals';
import { afterEach, expect, test, vi } from 'vitest';
import type { CommandProgress } from '#engine';
import { PageStore } from '../../../../src/browser/state/run/page-store.ts';
import type { RunRequest } from '../../../../src/browser/state/run/run.ts';
import { APPROVED } from '../../../../src/browser/state/run/run.ts';
import { Runtimes } from '../../../../src/browser/state/run/runtimes.ts';
import { createClusterStorage, type SavedCluster } from '../../../../src/browser/state/run/saved-cluster.ts';
import { failureMessage, SandboxError } from '../../../../src/runtime/failure.ts';
import { BOOK_RUN_TIMEOUT_MS, type RunningProgram } from '../../../../src/runtime/protocol.ts';
import { createSandbox } from '../../../../src/runtime/sandbox/sandbox.ts';
import { nodeStore } from './node-sandbox.ts';

vi.mock('../../../../src/runtime/sandbox/blocking-directive.ts', () => ({
  findBlockingDirective: async () => undefined,
}));

const programOf = (text: string) => ({ files: { 'a.ts': text }, entry: 'a.ts' });
const creating = (pod: string): string =>
  `import { Cluster } from '#engine';\nconsole.log('${pod}');\nawait new Cluster().kubectl('run ${pod} --image nginx');`;
const request = (text: string, title = 'a.ts'): RunRequest => ({
  program: programOf(text),
  purpose: 'button',
  origin: APPROVED,
  title,
});
const kubectl = (store: PageStore, line: string) => store.command({ kind: 'kubectl', line });
const pods = async (store: PageStore): Promise<string> => (await kubectl(store, 'get pods -o name')).stdout;

afterEach(() => void vi.unstubAllGlobals());

test('PageStore marks a run as pending, and only shows it once its program has ended', async () => {
  const { store } = nodeStore();
  const ended = store.start(request(creating('ann')));
  expect([store.isPending.value, store.run.value]).toEqual([true, undefined]);
  const run = await ended;
  expect(run).toMatchObject({ status: 'done', purpose: 'button', outputs: [{ text: 'ann' }] });
  expect([store.isPending.value, store.run.value]).toEqual([false, run]);
  expect(run.programEvents).toBe(run.events.length);
});

test('if a program fails before creating a cluster, the page and the terminal keep the previous run', async () => {
  const { store } = nodeStore();
  const good = await store.start(request(creating('ann')));
  await store.start(request("throw new Error('no');"));
  expect(store.latest.value?.status).toBe('failed');
  expect(store.run.value).toBe(good);
  expect(await pods(store)).toBe('pod/ann\n');
});

test('a run that’s superseded by a newer one is never shown', async () => {
  const { store } = nodeStore();
  const shown: unknown[] = [];
  effect(() => void shown.push(store.run.value?.title));
  const first = store.start(request(creating('ann'), 'first'));
  await store.start(request(creating('bea'), 'second'));
  expect((await first).status).toBe('stopped');
  expect(shown).toEqual([undefined, 'second']);
});

test('concurrent first commands start the page’s program only once, and extend its trace', async () => {
  const { store, started } = nodeStore();
  store.setClusterSource({ firstRun: () => request(creating('ann')) });
  expect(await Promise.all([pods(store), pods(store)])).toEqual(['pod/ann\n', 'pod/ann\n']);
  expect(started).toHaveLength(1);
  const { events = [], programEvents = 0, typed = [] } = store.run.value ?? {};
  expect(events.length).toBeGreaterThan(programEvents);
  expect(typed.filter(({ kind }) => kind === 'kubectl')).toHaveLength(2);
});

test('a command sees the cluster at the selected moment, and a write there forks the run', async () => {
  const { store, started } = nodeStore();
  await store.start(request(creating('ann')));
  store.moment.value = { position: 1, time: '0 ms', words: 'kubectl starts' };
  expect(await pods(store)).toBe('');
  expect(store.run.value?.typed).toEqual([]);
  await kubectl(store, 'run bea --image nginx');
  expect(started[1]?.rewound).toEqual({ cluster: 1, stretches: [{ commands: [], position: 1 }] });
  expect(store.run.value).toMatchObject({
    purpose: 'terminal',
    origin: APPROVED,
    title: 'a.ts, changed at 0 ms',
  });
  expect(store.moment.value).toBeUndefined();
});

test('in the “without your change” view, commands read the book’s run and can’t change it', async () => {
  const { store } = nodeStore();
  const cell = { key: 'a.ts', code: creating('bea'), original: programOf(creating('ann')) };
  await store.start({ ...request(cell.code), cell });
  await store.compare();
  store.side.value = 'without';
  expect(await pods(store)).toBe('pod/ann\n');
  expect((await kubectl(store, 'delete pod ann')).stderr).toContain('only for comparing');
  await store.start(request(creating('cat')));
  expect([store.side.value, store.without.value]).toEqual(['yours', undefined]);
});

test('a cluster comes back after a reload, but doesn’t follow the reader to another page', async () => {
  const items = new Map<string, string>();
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => items.set(key, value),
    removeItem: (key: string) => items.delete(key),
  });
  const step = nodeStore(createClusterStorage('/7-life/coming-back/')).store;
  await step.start(request(creating('ann')));
  await pods(step);

  const playground = nodeStore(createClusterStorage('/playground/')).store;
  expect(await pods(playground)).toBe('');
  expect(playground.run.value?.title).toBe('a new cluster');
  const reloaded = nodeStore(createClusterStorage('/7-life/coming-back/'));
  expect(await pods(reloaded.store)).toBe('pod/ann\n');
  expect(reloaded.started[0]?.rewound?.stretches[0]?.commands).toMatchObject([{ line: 'get pods -o name' }]);
});

test('a saved cluster that the page’s source declines gives way to its first run', async () => {
  const { program } = request(creating('ann'));
  const saved: SavedCluster = { program, title: '', clusters: 1, programEvents: 0, stretches: [], leftAt: 0 };
  const { store } = nodeStore({ read: () => saved, write() {} });
  store.setClusterSource({ firstRun: () => request(creating('bob')), canRestore: async () => false });
  expect([await pods(store), store.hasLostCluster.value]).toEqual(['pod/bob\n', false]);
});

test('a saved cluster that can’t be restored is replaced, and hasLostCluster is set', async () => {
  const program = programOf("throw new Error('an older book');");
  const saved: SavedCluster = { program, title: '', clusters: 1, programEvents: 0, stretches: [], leftAt: 0 };
  const { store } = nodeStore({ read: () => saved, write() {} });
  expect(await pods(store)).toBe('');
  expect(store.hasLostCluster.value).toBe(true);
});

test('a new cluster uses BOOK_RUN_TIMEOUT_MS, even after a reload', async () => {
  let saved: SavedCluster | undefined;
  const storage = { read: () => saved, write: (cluster?: SavedCluster) => void (saved = cluster) };
  const first = nodeStore(storage);
  await kubectl(first.store, 'run ann --image nginx');
  expect(first.started[0]?.timeoutMs).toBe(BOOK_RUN_TIMEOUT_MS);

  const reloaded = nodeStore(storage);
  await reloaded.store.open();
  expect(reloaded.started[0]?.rewound).toBeDefined();
  expect(reloaded.store.run.value?.timeoutMs).toBe(BOOK_RUN_TIMEOUT_MS);
});

test('if the sandbox can’t start, a command says why', async () => {
  const failure = { reason: 'download', path: '/first-run.json', status: 503 } as const;
  const runtime = createSandbox({ load: () => Promise.reject(new SandboxError(failure)) });
  const store = new PageStore(new Runtimes(async () => '', 'sandbox', runtime));
  store.setClusterSource({ firstRun: () => request(creating('ann')) });
  expect((await kubectl(store, 'get pods')).stderr).toBe(`${failureMessage(failure)}\n`);
});

test('a command that a new run interrupts is repeated on that run', async () => {
  const { store } = nodeStore();
  await store.start(request(creating('ann')));
  const realm = store.realmOf(store.run.value?.id) as RunningProgram;
  const { command } = realm;
  vi.spyOn(realm, 'command').mockImplementation((...args) => {
    store.end();
    void store.start(request(creating('cem')));
    return command(...args);
  });
  expect(await pods(store)).toBe('pod/cem\n');
});

test('if a new run interrupts a watch, the terminal asks to repeat only the command', async () => {
  const { store } = nodeStore();
  const { id } = await store.start(request(creating('ann')));
  const realm = store.realmOf(id) as RunningProgram;
  const { command } = realm;
  vi.spyOn(realm, 'command').mockImplementation(async (typed, pace) => {
    await pace?.({ now: 0, stdout: 'ann', stderr: '', streams: true } as CommandProgress);
    store.end();
    void store.start(request(creating('bea')));
    return command(typed);
  });
  const { stderr } = await store.command({ kind: 'kubectl', line: 'get pods -w' }, async () => 'go on');
  expect(stderr).toMatch(/Repeat the command/);
});
