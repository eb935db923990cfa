/** Tests the class server's basic routes, its access control, and its rate limits. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { isServedByClassServer } from '../../../src/browser/base/dom/has-class.ts';
import { type RunningServer, serve } from '../../../src/cli/site/site-server.ts';
import { ClassRequests } from '../../../src/workshop/server/class-requests.ts';
import { ClassStore } from '../../../src/workshop/server/class-store.ts';
import { RateLimiter } from '../../../src/workshop/server/rate-limiter.ts';
import { type Attacker, attacks, type RawRequest } from './class-attacks.ts';
import { withExercises } from './small-book.ts';

const KEY = 'the-instructors-key';
const folder = mkdtempSync(join(tmpdir(), 'one-pod-class-'));
const file = join(folder, 'class.sqlite');
let store: ClassStore;
let server: RunningServer;
let now = Date.UTC(2026, 9, 1, 9);
let requests = 0;

/**
 * Starts the server. By default, its clock advances a second per request, so the rate limit never applies.
 */
async function start(elapsed = () => 1_000 * requests++): Promise<void> {
  const exercises = withExercises(['gate/door.ts', 'gate/once.ts', 'handoff/gather.ts']);
  server = await serve({
    folder: join(folder, 'book'),
    port: 0,
    host: 'localhost',
    base: '/',
    isolation: true,
    strictPort: true,
    middleware: new ClassRequests({
      store,
      key: KEY,
      ...exercises,
      now: () => now,
      elapsed,
      lanAddresses: () => ['192.0.2.7', '192.0.2.8'],
    }),
  });
}

beforeAll(async () => {
  mkdirSync(join(folder, 'book'));
  writeFileSync(join(folder, 'book/index.html'), 'first page');
  writeFileSync(join(folder, 'book/404.html'), 'no such page');
  store = new ClassStore(new DatabaseSync(file));
  await start();
});
afterAll(async () => {
  await server.close();
  store.close();
  rmSync(folder, { recursive: true });
});

const call = (method: string, path: string, body?: unknown, token?: string) =>
  send({
    method,
    path: `/class/api/${path}`,
    headers: { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) },
    ...(body !== undefined && { body: JSON.stringify(body) }),
  });
const joinClass = async (name?: string): Promise<{ token: string; number: number; name: string }> =>
  JSON.parse((await call('POST', 'join', { name })).body);
const listParticipants = async () => JSON.parse((await call('GET', 'participants', undefined, KEY)).body);

describe('the class server', () => {
  beforeEach(async () => {
    await call('DELETE', 'participants', undefined, KEY);
  });

  test('serves the book’s pages, with a cookie that announces the class', async () => {
    expect(await send({ path: '/' })).toMatchObject({ status: 200, body: 'first page' });
    expect((await send({ path: '/' })).headers['set-cookie']?.[0]).toContain('one-pod-class=1');
  });

  test.for([
    ['localhost:4321', '4321', true],
    ['[::1]:4321', '4321', true],
    ['localhost:4321', '8080', false],
    ['localhost:14321', '4321', false],
    ['localhost:4321', '', false],
    ['class.example.com', '', true],
  ] as const)(
    'at %s sets a cookie that a page on port %j takes for a class: %s',
    async ([host, port, is]) => {
      onTestFinished(() => void vi.unstubAllGlobals());
      for (const path of ['/', '/class/api/lesson']) {
        const { headers } = await send({ path, headers: { host } });
        vi.stubGlobal('document', { cookie: `other=1; ${headers['set-cookie']?.[0]?.split(';')[0]}` });
        vi.stubGlobal('location', { port });
        expect(isServedByClassServer()).toBe(is);
      }
    },
  );

  test('lists named and anonymous participants, with the time when each result first arrived', async () => {
    const ada = await joinClass(' Ada \u202e Lovelace\n');
    const nobody = await joinClass();
    expect([ada.name, nobody.name]).toEqual(['Ada Lovelace', '']);
    await call('PUT', 'solved', { cells: ['gate/once.ts', 'gate/unknown.ts'] }, ada.token);
    const first = now;
    now += 60_000;
    expect(await call('PUT', 'solved', { cells: ['gate/once.ts', 'gate/door.ts'] }, ada.token)).toMatchObject(
      {
        status: 204,
      },
    );
    expect(await listParticipants()).toEqual([
      {
        number: ada.number,
        name: 'Ada Lovelace',
        joined: first,
        solved: [
          { cell: 'gate/once.ts', at: first },
          { cell: 'gate/door.ts', at: now },
        ],
        usedSolutions: [],
      },
      { number: nobody.number, name: '', joined: first, solved: [], usedSolutions: [] },
    ]);
  });

  test.each([
    ['Persian', 'علی\u200cرضا', undefined],
    ['an emoji with a joiner', '👩🏽\u200d💻', undefined],
    ['a flag with tags', '🏴\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}', undefined],
    ['joiners that only hide something', '\u200dA\u200cda\u200b\u{e0067} \u200d', 'Ada'],
  ])('keeps only the invisible characters that a name needs: %s', async (_, name, shown) => {
    expect((await joinClass(name)).name).toBe(shown ?? name);
  });

  test('sends the instructor the LAN addresses for joining the class', async () => {
    const { headers } = await call('GET', 'participants', undefined, KEY);
    expect(headers['one-pod-address']).toBe(`http://192.0.2.7:${server.port}`);
    expect(headers['one-pod-addresses']).toContain(` http://192.0.2.8:${server.port}`);
  });

  test('saves the results of thirty concurrent participants', async () => {
    const readers = await Promise.all(Array.from({ length: 30 }, (_, at) => joinClass(`Reader ${at}`)));
    const cells = ['gate/door.ts', 'gate/once.ts', 'handoff/gather.ts'];
    const answers = await Promise.all(
      readers.flatMap(({ token }) => cells.map((cell) => call('PUT', 'solved', { cells: [cell] }, token))),
    );
    expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([204]));
    const all: { solved: unknown[] }[] = await listParticipants();
    expect(all.map(({ solved }) => solved.length)).toEqual(readers.map(() => cells.length));
  });

  test('removes a participant who leaves, and erases all names from the file on "Delete all"', async () => {
    const ada = await joinClass('Ada');
    await joinClass('Grace');
    expect(await call('DELETE', 'me', {}, ada.token)).toMatchObject({ status: 204 });
    expect(await listParticipants()).toMatchObject([{ name: 'Grace' }]);
    expect(await call('DELETE', 'participants', undefined, KEY)).toMatchObject({ status: 204 });
    expect(await listParticipants()).toEqual([]);
    expect(readdirSync(folder).sort()).toEqual(['book', 'class.sqlite']);
    expect(readFileSync(file, 'latin1')).not.toMatch(/Ada|Grace/);
    expect(await call('PUT', 'solved', { cells: [] }, ada.token)).toMatchObject({ status: 401 });
  });

  test('exports a CSV in which no name can run as a spreadsheet formula', async () => {
    for (const name of ['=HYPERLINK("http://evil","x")', 'a,b', '<script>alert(1)</script>'])
      await joinClass(name);
    const { token } = await joinClass('@SUM(A1)');
    await call('PUT', 'solved', { cells: ['gate/door.ts'] }, token);
    const { body, headers } = await call('GET', 'participants.csv', undefined, KEY);
    expect(headers).toMatchObject({
      'content-type': 'text/csv; charset=utf-8',
      'x-content-type-options': 'nosniff',
    });
    const at = new Date(now).toISOString();
    expect(body.split('\r\n').map((line) => line.replace(/^\d+/, 'N'))).toEqual([
      '\uFEFFnumber,name,joined,exercise,solved,used_solution,title,kind,stuck',
      `N,"'=HYPERLINK(""http://evil"",""x"")",${at},,,,,,`,
      `N,"a,b",${at},,,,,,`,
      `N,<script>alert(1)</script>,${at},,,,,,`,
      `N,"'@SUM(A1)",${at},gate/door.ts,${at},no,Title,exercise,`,
      '',
    ]);
  });
});

describe('a hostile request neither leaks nor changes another participant’s data', () => {
  let attacker: Attacker;
  let victimToken: string;
  const hits: string[] = [];
  beforeAll(async () => {
    const victim = await joinClass('Victim');
    victimToken = victim.token;
    await call('PUT', 'solved', { cells: ['gate/door.ts'] }, victimToken);
    attacker = { token: (await joinClass('Mallory')).token, victim: victim.number };
  });

  test.each(attacks)('$name', async ({ name, buildRequest }) => {
    const before = store.participants();
    const { status, headers, body } = await send(buildRequest(attacker));
    const after = store.participants();
    const secrets = new RegExp(`Victim|Mallory|SQLite format|${KEY}|${victimToken}|gate/`);
    const isHit =
      secrets.test(body) ||
      'access-control-allow-origin' in headers ||
      JSON.stringify(after[0]) !== JSON.stringify(before[0]) ||
      after.length !== before.length ||
      (status !== undefined && status >= 500);
    if (isHit) hits.push(name);
    expect({ isHit, status, body: body.slice(0, 200) }).toMatchObject({ isHit: false });
  });

  test('there are at least 50 attacks, and none succeeds', () => {
    expect(attacks.length).toBeGreaterThanOrEqual(50);
    expect(hits).toEqual([]);
  });
});

describe('under a flood of requests', () => {
  beforeAll(async () => {
    // Restart the server, so that earlier tests' requests don't count toward the rate limit.
    await server.close();
    store.deleteAll();
    // With a clock that stands still, a slow machine allows as many requests as a fast one.
    await start(() => 0);
  });

  test('the rate limiter blocks one IP address without affecting others, and recovers', () => {
    const limit = new RateLimiter();
    const allowed = Array.from({ length: 1_000 }, () => limit.allows('10.0.0.1', 0)).filter(Boolean).length;
    expect(allowed).toBe(200);
    expect(limit.allows('10.0.0.2', 0)).toBe(true);
    expect(limit.allows('10.0.0.1', 1_000)).toBe(true);
  });

  test('excess join requests get 503 or 429, and pages are still served', async () => {
    const flood = Promise.all(Array.from({ length: 400 }, () => call('POST', 'join', { name: 'Flood' })));
    expect(await send({ path: '/' })).toMatchObject({ status: 200 });
    const answers = await flood;
    const counts = [201, 503, 429].map((each) => answers.filter(({ status }) => status === each).length);
    // One IP address may only add 100 participants, and send a burst of 200 requests.
    expect(counts).toEqual([100, 100, 200]);
    expect(store.participants().filter(({ name }) => name === 'Flood')).toHaveLength(100);
  });

  test('pages are still served while 300 connections stall', async () => {
    const idle = Array.from({ length: 300 }, () => connect(server.port, 'localhost').on('error', () => {}));
    for (const socket of idle) socket.write('POST /class/api/join HTTP/1.1\r\n');
    expect(await send({ path: '/' })).toMatchObject({ status: 200 });
    for (const socket of idle) socket.destroy();
  });
});

interface RawResponse {
  readonly status: number | undefined;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly body: string;
}

/** Sends a raw request. If the server closes the connection, the response's `status` is undefined. */
function send({ method = 'GET', path, headers = {}, body }: RawRequest): Promise<RawResponse> {
  return new Promise((resolve) => {
    const none: RawResponse = { status: undefined, headers: {}, body: '' };
    // Node.js doesn't set Content-Length automatically for a DELETE request's body.
    const length =
      body === undefined || 'transfer-encoding' in headers
        ? {}
        : { 'content-length': Buffer.byteLength(body) };
    const options = {
      host: 'localhost',
      port: server.port,
      method,
      path,
      headers: { ...headers, ...length },
    };
    const sent = request(options, (response) => {
      let text = '';
      response.setEncoding('utf8');
      response.on('data', (part: string) => {
        text += part;
      });
      response.on('error', () => resolve(none));
      response.on('end', () =>
        resolve({ status: response.statusCode, headers: response.headers, body: text }),
      );
    });
    sent.on('error', () => resolve(none));
    sent.end(body);
  });
}
