/** Tests the class's database, class.sqlite, when it's locked, full, copied, or opened by a second server. */
import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { expect, onTestFinished, test, vi } from 'vitest';
import { filesIn } from '../../../src/cli/site/book-files.ts';
import { serve } from '../../../src/cli/site/site-server.ts';
import { ClassRequests } from '../../../src/workshop/server/class-requests.ts';
import { ClassStore } from '../../../src/workshop/server/class-store.ts';
import { openClassInFolder } from '../../../src/workshop/server/open-class.ts';
import { smallBook, withExercises } from './small-book.ts';
import { newFolder, spawnClass, startClass } from './started-class.ts';

const cells = Array.from({ length: 400 }, (_, at) => `gate/exercise-${at}.ts`);

function newPack(): string {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-class-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'book/class'), { recursive: true });
  for (const [path, text] of Object.entries(smallBook)) writeFileSync(join(folder, 'book', path), text);
  return folder;
}

function open(file: string): DatabaseSync {
  const database = new DatabaseSync(file);
  onTestFinished(() => database.close());
  return database;
}

const namesIn = (file: string) => new ClassStore(open(file)).participants().map(({ name }) => name);

async function classWithAda(lockWaitMs = 60_000) {
  const folder = newPack();
  const file = join(folder, 'class.sqlite');
  const database = open(file);
  const store = new ClassStore(database);
  const { token } = store.join('Ada', 1);
  const middleware = new ClassRequests({ store, key: 'key', ...withExercises(cells), lockWaitMs });
  const options = { port: 0, host: 'localhost', base: '/', isolation: false, strictPort: true, middleware };
  const { url, close } = await serve({ folder: join(folder, 'book'), ...options });
  const printed = vi.spyOn(console, 'error').mockImplementation(() => {});
  onTestFinished(close);
  onTestFinished(() => printed.mockRestore());
  const solve = () =>
    fetch(`${url}class/api/solved`, {
      method: 'PUT',
      headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
      body: JSON.stringify({ cells }),
    });
  const get = (path: string, key = 'key') =>
    fetch(`${url}class/api/${path}`, { headers: { authorization: `Bearer ${key}` } });
  return { url, file, database, store, token, printed, solve, get };
}

test('a request waits while the database is locked, without blocking page requests', async () => {
  const { url, file, store, solve } = await classWithAda();
  const other = open(file);
  other.exec('BEGIN IMMEDIATE');
  const tries = vi.spyOn(store, 'saveResults');
  const answer = solve();
  await vi.waitFor(() => expect(tries).toHaveBeenCalled(), 30_000);
  expect(await (await fetch(url)).text()).toBe('first page');
  other.exec('COMMIT');
  expect((await answer).status).toBe(204);
  expect(store.participants()[0]?.solved).toHaveLength(400);
});

test('if the database stays locked, the response says so', async () => {
  const { file, solve } = await classWithAda(100);
  open(file).exec('BEGIN EXCLUSIVE');
  expect(await (await solve()).json()).toEqual({
    error: 'Another program on the instructor’s computer has locked class.sqlite.',
  });
});

test('a full disk is reported to participants and the class view, and once in the terminal', async () => {
  const { database, printed, solve, get } = await classWithAda();
  const error = 'The disk of the instructor’s computer is full.';
  database.exec('PRAGMA max_page_count = 1');
  for (const answer of [await solve(), await solve()])
    expect([answer.status, await answer.json()]).toEqual([503, { error }]);
  expect(printed.mock.calls).toEqual([[expect.stringContaining(error)]]);
  expect((await get('participants')).headers.get('one-pod-trouble')).toBe(encodeURIComponent(error));
  database.exec('PRAGMA max_page_count = 1000');
  expect((await solve()).status).toBe(204);
});

test('a server that started with a read-only class.sqlite saves once the file is writable', async () => {
  const folder = newFolder(smallBook);
  const file = join(folder, 'class.sqlite');
  new ClassStore(new DatabaseSync(file)).close();
  chmodSync(folder, 0o777);
  chmodSync(file, 0o444);
  const { classView } = await spawnClass(folder, { respectsPermissions: true });
  const enter = () =>
    fetch(`${classView}api/join`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ name: 'Ada' }),
    });
  expect((await (await enter()).json()).error).toContain('read-only');
  chmodSync(file, 0o666);
  const { status, headers } = await enter();
  expect([status, headers.get('one-pod-trouble'), namesIn(file)]).toEqual([201, null, ['Ada']]);
});

test('Git ignores the database and its side files, but not the instructor’s own files', async () => {
  const folder = newFolder({ '.gitignore': 'notes.txt', 'notes.txt': '', 'class.yaml': '' });
  await (await startClass(folder)).enter('Ada');
  for (const file of ['sqlite-journal', 'sqlite-wal', 'sqlite-shm', 'lock-journal'])
    writeFileSync(join(folder, `class.${file}`), '');
  const git = (...args: string[]): string => execFileSync('git', args, { cwd: folder, encoding: 'utf8' });
  git('init', '--quiet');
  expect(git('ls-files', '--others', '--exclude-standard')).toBe('.gitignore\nclass.yaml\n');
});

test('a participant who leaves frees one of their IP address’s 100 places', async () => {
  const { ask, enter } = await startClass(newFolder());
  const [first] = await Promise.all(Array.from({ length: 100 }, () => enter('Ada')));
  const tryToJoin = async () => (await ask('POST', 'join', '', { name: 'Grace' })).status;
  expect(await tryToJoin()).toBe(503);
  await ask('DELETE', 'me', first);
  expect([await tryToJoin(), await tryToJoin()]).toEqual([201, 503]);
});

test('a copy of class.sqlite and the instructor-only backup both contain the participants', async () => {
  const { file, token, get } = await classWithAda();
  copyFileSync(file, `${file}.copy`);
  writeFileSync(`${file}.backup`, await (await get('backup')).bytes());
  expect([namesIn(`${file}.copy`), namesIn(`${file}.backup`)]).toEqual([['Ada'], ['Ada']]);
  expect((await get('backup', token)).status).toBe(401);
});

test('results in a write-ahead log, which the first release used, are merged into the database file', async () => {
  const { file, database, store } = await classWithAda();
  database.exec('PRAGMA journal_mode = WAL');
  store.join('Grace', 2);
  for (const end of ['', '-wal']) copyFileSync(`${file}${end}`, `${file}.killed${end}`);
  expect(namesIn(`${file}.killed`)).toEqual(['Ada', 'Grace']);
  copyFileSync(`${file}.killed`, `${file}.copy`);
  expect(namesIn(`${file}.copy`)).toEqual(['Ada', 'Grace']);
});

test('opening a class that’s already running fails with its URL, and works once that server stops', async () => {
  const folder = newPack();
  const book = filesIn(join(folder, 'book'));
  for (const [address, port, url] of [
    ['127.0.0.1', 4321, 'http://localhost:4321/'],
    ['192.0.2.7', 5000, 'http://localhost:5000/'],
  ] as const) {
    const first = await openClassInFolder(folder, book);
    if ('error' in first) throw new Error(first.error);
    await first.begin({ address, port });
    expect(await openClassInFolder(folder, book)).toEqual({
      hasServer: true,
      error: expect.stringContaining(`already running at ${url}`),
    });
    first.close();
  }
});

test('a backup is intact if it’s restored after a crash as the docs say', async () => {
  const { file, database, store } = await classWithAda();
  const backup = store.backup();
  for (let count = 0; count < 20; count++) store.saveResults(store.join('Later', 2).number, cells, 2);
  // With a tiny cache, SQLite writes in the middle of the transaction, so copying the journal now is like a crash.
  database.exec('PRAGMA cache_size = 1; BEGIN; DELETE FROM participants');
  const restored = (deleted: string | undefined): string => {
    const folder = newPack();
    copyFileSync(`${file}-journal`, join(folder, 'class.sqlite-journal'));
    if (deleted) rmSync(join(folder, deleted));
    writeFileSync(join(folder, 'class.sqlite'), backup);
    try {
      return namesIn(join(folder, 'class.sqlite')).join();
    } catch {
      return 'damaged';
    }
  };
  expect(restored(undefined)).not.toBe('Ada');
  expect(restored(/To restore one.*? delete `(.*?)`/.exec(readFileSync('docs/class.md', 'utf8'))?.[1])).toBe(
    'Ada',
  );
});
