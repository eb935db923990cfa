/**
 * Tests the service worker against servers that modify files, refuse them, or fail. tests/e2e/offline.spec.ts
 * tests it in a real browser.
 */
import { beforeEach, expect, test } from 'vitest';
import { asClassEdition } from '../../../../src/workshop/server/class-edition.ts';
import { asBuilt, built, type Host, WorkerHost } from './worker-host.ts';

const htmlPage = (title: string) =>
  `<!doctype html><html><head><title>${title}</title></head><body>${title}</body></html>`;
const book = await built({
  'index.html': htmlPage('One Pod'),
  '3-handoff/score/index.html': htmlPage('Why node-1?'),
  '404.html': htmlPage('Not found'),
  '_astro/page.DXh8P1B_.js': 'const pod = 1; // a comment',
  'runtime/0f3a9c21/first-run.json': '{ "engine": 1 }',
});
const saved = { kind: 'saved', bytes: expect.any(Number), missing: [] };

let browser: WorkerHost;
beforeEach(() => {
  browser = new WorkerHost();
});

/** Returns a server that applies `change` to the files whose paths match `which`. */
const changing =
  (which: RegExp, change: (content: string) => string): Host =>
  (file, content) =>
    asBuilt(file, which.test(file) ? change(content) : content);

const offline: Host = () => undefined;

test('the worker downloads each file once, and then serves it offline', async () => {
  await browser.install(book);
  expect(browser.asked.toSorted()).toEqual(
    Object.keys(book)
      .filter((file) => !/^404|^service/.test(file))
      .toSorted(),
  );
  expect(await browser.message('save')).toEqual(saved);
  expect(browser.asked).toHaveLength(4);
  browser.host = offline;
  expect(await (await browser.open('3-handoff/score/'))?.text()).toBe(book['3-handoff/score/index.html']);
});

test('the redirect that adds a trailing slash keeps the query', async () => {
  await browser.install(book);
  const redirect = await browser.open('3-handoff/score?q=kubelet');
  expect(redirect?.headers.get('location')).toBe('https://example.org/book/3-handoff/score/?q=kubelet');
});

test('a saved page gets the saved data, and a page from the server gets the server’s', async () => {
  await browser.install(await built({ ...book, 'glossary.json': 'saved' }));
  browser.serve(await built({ ...book, 'glossary.json': 'newer' }));
  const readFrom = async (page: string) => (await browser.open('glossary.json', page))?.text();
  expect(await readFrom('3-handoff/score/')).toBe('saved');
  expect(await readFrom('source/')).toBe('newer');
  browser.host = offline;
  expect(await readFrom('source/')).toBe('saved');
});

test('the offline copy leaves out the runtime’s files that are packed or need the network', async () => {
  const names = ['engine-drain-d87d5ef0.js', 'past.js', 'runner.js', 'on-demand.js'];
  const runtime = Object.fromEntries(names.map((name) => [`runtime/0f3a9c21/${name}`, name]));
  await browser.install(await built({ ...runtime, 'check-release.js': '' }));
  expect(browser.asked).toEqual(['runtime/0f3a9c21/on-demand.js']);
});

test('a URL with a stray % gets the server’s 404', async () => {
  await browser.install(book);
  expect((await browser.open('100%/'))?.status).toBe(404);
});

test.each<[string, Host]>([
  [
    'adds a script to each page',
    changing(/html$/, (page) => page.replace('</body>', '<script src="/analytics.js"></script></body>')),
  ],
  [
    'shrinks pages and scripts',
    changing(/html$|js$/, (page) =>
      page.replace(/<\/(?:head|body|html)>|\/\/.*/g, '').replace(/="([\w-]+)"/g, '=$1'),
    ),
  ],
  ['changes some pages', changing(/score/, (page) => page.replace('node-1', '[email&#160;protected]'))],
])('the whole book is saved from a host that %s', async (_what, host) => {
  browser.host = host;
  await browser.install(book);
  expect(await browser.message('save')).toEqual(saved);
  browser.host = offline;
  expect(await (await browser.open('3-handoff/score/'))?.text()).toContain('Why');
});

test('a file that the host replaces with other content isn’t cached, and isn’t retried on every visit', async () => {
  const missing = ['3-handoff/score/index.html', 'runtime/0f3a9c21/first-run.json'];
  const host = changing(/score|json/, () => htmlPage('Please accept our cookies'));
  browser.host = host;
  await browser.install(book);
  browser.asked.length = 0;

  for (let visit = 0; visit < 3; visit++)
    expect(await browser.message('save')).toEqual({ ...saved, missing });
  expect(browser.asked).toEqual([]);

  const minute = 60_000;
  for (const [pause, times] of [
    [15, 1],
    [15, 1],
    [24 * 60, 2],
    [365 * 24 * 60, 2],
  ] as const) {
    browser.now += pause * minute;
    expect(await browser.message('save')).toEqual({ ...saved, missing });
    expect(browser.asked, `after ${pause} minutes`).toHaveLength(times * missing.length);
  }

  await browser.install(await built({ ...book, 'runtime/0f3a9c21/first-run.json': '{ "engine": 2 }' }));
  expect(browser.asked.slice(4)).toEqual(['runtime/0f3a9c21/first-run.json']);

  browser.host = asBuilt;
  expect(await browser.message('try again')).toEqual(saved);
});

test('updating from the first release’s service worker only downloads HTML, and still works offline', async () => {
  await browser.install(await built(book, { isReleased: true }));
  const newer = await built({ ...book, '3-handoff/score/index.html': htmlPage('Why node-2?') });
  browser.asked.length = 0;
  await browser.install(newer);
  expect(browser.asked.every((file) => file.endsWith('.html'))).toBe(true);
  browser.host = offline;
  expect(await (await browser.open('3-handoff/score/'))?.text()).toContain('Why node-2?');
  expect(await (await browser.open('runtime/0f3a9c21/first-run.json'))?.json()).toEqual({ engine: 1 });
});

test('an interrupted download continues where it stopped', async () => {
  browser.host = (file, content) => (file.endsWith('.json') ? undefined : asBuilt(file, content));
  await browser.install(book);
  expect(await browser.message('save')).toEqual({ kind: 'broken off' });
  browser.host = asBuilt;
  browser.asked.length = 0;
  expect(await browser.message('save')).toEqual(saved);
  expect(browser.asked).toEqual(['runtime/0f3a9c21/first-run.json']);
});

test('a file that gets a 503 is reported as missing, and isn’t requested again on the next page', async () => {
  browser.host = (file, content) =>
    file.endsWith('.json') ? new Response(null, { status: 503 }) : asBuilt(file, content);
  await browser.install(book);
  browser.asked.length = 0;
  expect(await browser.message('save')).toEqual({ ...saved, missing: ['runtime/0f3a9c21/first-run.json'] });
  expect(browser.asked).toEqual([]);
});

const bookWithFallback = await built({
  ...book,
  '3-handoff/score/index.html': htmlPage('<link href="../../_astro/step.css">'),
  'offline/index.html': htmlPage('You’re offline <link href="../_astro/offline.css">'),
  '_astro/offline.css': 'p {}',
  '_astro/step.css': 'h1 {}',
});

test('the offline page is saved first, and then the steps, each with its style sheets', async () => {
  await browser.install(bookWithFallback);
  expect(browser.asked.slice(0, 4)).toEqual([
    '_astro/offline.css',
    'offline/index.html',
    '_astro/step.css',
    '3-handoff/score/index.html',
  ]);
});

test('if the first download is interrupted, an unsaved step leads to the offline page', async () => {
  browser.host = (file, content) => (file.includes('offline') ? asBuilt(file, content) : undefined);
  await browser.install(bookWithFallback);
  browser.host = offline;
  const step = await browser.open('3-handoff/score/');
  expect(step?.headers.get('location')).toBe('https://example.org/book/offline/#3-handoff/score/');
  expect(await (await browser.open('offline/'))?.text()).toContain('You’re offline');
});

test('an interrupted update isn’t installed', async () => {
  await browser.install(book);
  browser.host = (file, content) => (file.includes('score') ? undefined : asBuilt(file, content));
  await expect(browser.install(bookWithFallback)).rejects.toThrow('Failed to fetch');
});

test('a saved file is served with the server’s latest security headers', async () => {
  const sending =
    (policies: HeadersInit): Host =>
    (file, content) => {
      const response = asBuilt(file, content);
      for (const [name, value] of new Headers(policies)) response?.headers.set(name, value);
      return response;
    };
  const policies = async (path: string) => {
    const headers = [...((await browser.open(path))?.headers ?? [])];
    return Object.fromEntries(headers.filter(([name]) => name !== 'content-type'));
  };
  const isolation = {
    'cross-origin-embedder-policy': 'require-corp',
    'cross-origin-opener-policy': 'same-origin',
  };
  await browser.install(book);

  browser.host = sending(isolation);
  await browser.open('');
  expect(await policies('3-handoff/score/')).toEqual(isolation);
  expect(await policies('_astro/page.DXh8P1B_.js')).toEqual(isolation);

  browser.host = offline;
  await browser.open('');
  expect(await policies('')).toEqual(isolation);

  browser.host = sending({ 'content-security-policy': "default-src 'self'" });
  await browser.open('');
  expect(await policies('')).toEqual({ 'content-security-policy': "default-src 'self'" });
});

const otherSite = { 'index.html': htmlPage('My project') };
const titleAt = async (host: WorkerHost, path: string) =>
  /<title>(.*?)</.exec((await (await host.open(path))?.text()) ?? '')?.[1];

test.each([
  ['has no such worker', otherSite, asBuilt],
  [
    'answers every address with its page',
    { ...otherSite, 'service-worker.js': '' },
    () => asBuilt('a.html', htmlPage('My project')),
  ],
])('on localhost, another project that %s opens on the first visit', async (_, files, host) => {
  const local = new WorkerHost('http://localhost:4321/');
  await local.install(book);
  local.serve(files);
  local.host = host;
  expect(await titleAt(local, '')).toBe('My project');
  expect([local.isRegistered, local.savedCount]).toEqual([false, 0]);
});

test('on localhost, the book still opens after its server has stopped', async () => {
  const local = new WorkerHost('http://localhost:4321/');
  await local.install(book);
  local.host = offline;
  expect(await titleAt(local, '')).toBe('One Pod');
  expect(local.isRegistered).toBe(true);
});

test('on a public host, a different site replaces the saved book, but missing files don’t', async () => {
  await browser.install(book);
  for (const files of [{}, { 'index.html': book['index.html'] ?? '' }]) {
    browser.serve(files);
    await browser.open('');
    expect(await titleAt(browser, '')).toBe('One Pod');
  }
  browser.serve(otherSite);
  await browser.open('');
  expect(await titleAt(browser, '')).toBe('My project');
});

test.each(['https://example.org/book/', 'https://example.org/'])(
  'only the book’s own tabs hold up an update at %s',
  async (root) => {
    const host = new WorkerHost(root);
    await host.install(book);
    host.otherTabs = [
      'https://example.org/blog/',
      `${root}3-handoff/score/#more`,
      `${root}source/runc/runc.ts/`,
    ];
    expect(await host.message('open the new edition')).toEqual({ kind: 'others open', count: 2 });
    expect(host.hasSkippedWaiting).toBe(false);
    host.otherTabs = ['https://example.org/blog/'];
    await host.message('open the new edition');
    expect(host.hasSkippedWaiting).toBe(true);
  },
);

/** Returns `files` as a workshop's class server sends them, with a flag added to the service worker. */
async function fromClass(files: Readonly<Record<string, string>>): Promise<Record<string, string>> {
  const served = asClassEdition({
    stat: async () => undefined,
    read: async (file) => Buffer.from(files[file] ?? ''),
  });
  return { ...files, 'service-worker.js': String(await served.read('service-worker.js')) };
}

test('a class server’s edition replaces the saved book immediately, and reloads the open tabs', async () => {
  await browser.install(book);
  browser.otherTabs = ['https://example.org/book/?step=1#projector'];
  const newer = await built({ 'index.html': htmlPage('Newer') });
  await browser.install(await fromClass(newer));
  expect(browser.hasSkippedWaiting).toBe(true);
  expect(browser.navigated).toEqual([
    'https://example.org/book/',
    `https://example.org/book/?step=1&reloaded=${browser.now}#projector`,
  ]);
  expect(await titleAt(browser, '')).toBe('Newer');
});

test('a class server’s edition doesn’t reload a tab that has an unsaved edit', async () => {
  await browser.install(book);
  browser.otherTabs = ['https://example.org/book/?step=1'];
  browser.locks = [{ name: 'one-pod.unsaved', clientId: 'this tab' }];
  await browser.install(await fromClass(await built({ 'index.html': htmlPage('Newer') })));
  expect(browser.navigated).toEqual(browser.otherTabs);
});

test('a reload shows the class’s edition even if the browser keeps the older worker active', async () => {
  await browser.install(book);
  await browser.install(await fromClass(await built({ 'index.html': htmlPage('Newer') })), {
    staysWaiting: true,
  });
  expect(await titleAt(browser, '')).toBe('Newer');
});

test('neither a first visit to a class server nor an ordinary update reloads any tab', async () => {
  await browser.install(await fromClass(book));
  await browser.install(book);
  expect([browser.hasSkippedWaiting, browser.navigated]).toEqual([false, []]);
});

test('the isolation worker downloads nothing until it’s asked, and then keeps the saved book up to date', async () => {
  browser.script = 'service-worker.js?isolated';
  const installRelease = async (title: string) =>
    browser.install(await built({ 'index.html': htmlPage(title) }));
  await installRelease('First');
  await installRelease('Second');
  expect(browser.asked).toEqual([]);
  expect(await browser.message('save')).toEqual(saved);
  await installRelease('Third');
  browser.host = offline;
  expect(await titleAt(browser, '')).toBe('Third');
  expect((await browser.open(''))?.headers.get('cross-origin-opener-policy')).toBe('same-origin');
});
