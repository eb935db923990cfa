/**
 * Tests loading the runtime's files when only some are available. A "part" is an engine chunk that loads on
 * demand, and on-demand.js bundles all of them.
 */
import { setImmediate } from 'node:timers/promises';
import { afterEach, expect, test, vi } from 'vitest';
import { createAssetLoader, prefetchParts } from '../../src/runtime/assets.ts';
import { projectFiles } from '../../src/runtime/webcontainer/project.ts';

afterEach(() => void vi.unstubAllGlobals());

/** Returns an asset loader for a fake site with only these files. Logs each request in `requested`. */
function loadFrom(files: Readonly<Record<string, string>>, requested: string[] = []) {
  vi.stubGlobal('fetch', async (url: URL) => {
    const name = url.pathname.slice('/runtime/'.length);
    requested.push(name);
    const text = files[name];
    if (text === undefined) throw new TypeError('Failed to fetch');
    return new Response(text);
  });
  return createAssetLoader(new URL('https://example.org/runtime/'));
}

test('a WebContainer gets the whole engine in three requests', async () => {
  const parts = Object.fromEntries(Array.from({ length: 100 }, (_, index) => [`${index}.js`, 'part()']));
  const packs = {
    'assets.json': JSON.stringify({ engine: ['engine.js', ...Object.keys(parts)] }),
    'first-run.json': '{"engine.js":"start()"}',
    'on-demand.js': `onePodParts=${JSON.stringify(parts)}`,
  };
  const requested: string[] = [];
  const files = await projectFiles('engine', loadFrom({ ...parts, ...packs }, requested));
  expect(files['engine/99.js']).toBe('part()');
  expect(requested.sort()).toEqual(Object.keys(packs));
});

test('prefetchParts requests a program’s parts without waiting for first-run.json', async () => {
  const files = { 'parts.json': '{"steps/score.ts":["engine-1.js"]}', 'engine-1.js': 'part()' };
  const requested: string[] = [];
  await prefetchParts(loadFrom(files, requested), 'steps/score.ts');
  expect(requested).toEqual(['parts.json', 'engine-1.js']);
});

test("an engine chunk that can't be fetched is read from on-demand.js", async () => {
  const load = loadFrom({ 'first-run.json': '{}', 'on-demand.js': 'onePodParts={"past.js":"parse()"}' });
  expect(await load('past.js')).toBe('parse()');
});

test('a book saved for offline use loads its saved engine chunks, even if the server has newer ones', async () => {
  vi.stubGlobal('navigator', { serviceWorker: { controller: {} } });
  const load = loadFrom({
    'first-run.json': '{}',
    'on-demand.js': 'onePodParts={"past.js":"saved()"}',
    'past.js': 'newer()',
    'runner.js': 'run()',
  });
  expect(await load('past.js')).toBe('saved()');
  expect(await load('runner.js')).toBe('run()');
});

test.each([
  { parts: 20, asksForAll: false },
  { parts: 150, asksForAll: true },
])('loading $parts engine chunks takes fewer than 40 requests', async ({ parts, asksForAll }) => {
  const texts = Object.fromEntries(
    Array.from({ length: parts }, (_, index) => [`${index}.js`, `part(${index})`]),
  );
  const requested: string[] = [];
  const all = `onePodParts=${JSON.stringify(texts)}`;
  const load = loadFrom({ ...texts, 'first-run.json': '{}', 'on-demand.js': all }, requested);
  for (const [name, text] of Object.entries(texts)) {
    expect(await load(name)).toBe(text);
    await setImmediate();
  }
  expect(requested.length).toBeLessThan(40);
  expect(requested.includes('on-demand.js')).toBe(asksForAll);
});

test('each engine chunk is fetched separately if on-demand.js is unavailable', async () => {
  const texts = Object.fromEntries(
    Array.from({ length: 50 }, (_, index) => [`${index}.js`, `part(${index})`]),
  );
  const load = loadFrom({ ...texts, 'first-run.json': '{}' });
  for (const [name, text] of Object.entries(texts)) expect(await load(name)).toBe(text);
});

test('a network error keeps the chunk’s path out of its message', async () => {
  const load = loadFrom({ 'first-run.json': '{}' });
  await expect(load('past.js')).rejects.toMatchObject({
    message: 'Couldn’t load a part of this page. Check your connection and try again.',
    failure: { path: '/runtime/past.js' },
  });
});

test('a file that the server no longer has makes the page check its release', async () => {
  const events: string[] = [];
  vi.stubGlobal('dispatchEvent', ({ type }: Event) => events.push(type));
  await expect(loadFrom({})('frame.js')).rejects.toThrow('Check your connection');
  expect(events).toEqual([]);
  vi.stubGlobal('fetch', async () => new Response(null, { status: 404 }));
  const load = createAssetLoader(new URL('https://example.org/runtime/0f3a9c21/'));
  await expect(load('frame.js')).rejects.toThrow('the server answered with 404');
  expect(events).toEqual(['check-release']);
});
