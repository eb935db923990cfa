// @module-tag slow
/** Checks that site-server.ts and serve.py respond alike, and only serve files inside the book's folder. */
import { spawn, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type IncomingHttpHeaders, request } from 'node:http';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { encode, renderUnicodeCompact } from 'uqr';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { contentTypes } from '../../../src/cli/site/content-types.ts';
import { formatGreeting } from '../../../src/cli/site/greeting.ts';
import { isolationHeaders } from '../../../src/cli/site/isolation-headers.ts';
import { lanAddresses, serverAddressesOf } from '../../../src/cli/site/lan-addresses.ts';
import { serve } from '../../../src/cli/site/site-server.ts';

interface TestedServer {
  readonly port: number;
  close(): unknown;
}

const folder = mkdtempSync(join(tmpdir(), 'one-pod-serve-'));
const book = join(folder, 'book');
const python = ['python3', 'python'].find(
  (name) => spawnSync(name, ['-c', 'import http.server']).status === 0,
);
const script = 'run();\n'.repeat(1_000);

const options = {
  folder: book,
  port: 0,
  host: 'localhost',
  base: '/',
  isolation: true,
  strictPort: true,
};

beforeAll(() => {
  mkdirSync(join(book, '2-gate'), { recursive: true });
  mkdirSync(join(book, '_astro'));
  mkdirSync(join(book, 'runtime/0f3a9c21'), { recursive: true });
  writeFileSync(join(book, 'runtime/0f3a9c21/story.js'), script);
  writeFileSync(join(folder, 'secret.txt'), 'secret');
  writeFileSync(join(folder, 'book-of-others'), 'secret');
  writeFileSync(join(book, 'index.html'), 'first page');
  writeFileSync(join(book, '2-gate/index.html'), 'the gate');
  writeFileSync(join(book, '404.html'), 'no such page');
  writeFileSync(join(book, 'a b.js'), 'run()');
  writeFileSync(join(book, '_astro/page.DF1abBS2.js'), script);
  for (const extension of Object.keys(contentTypes)) writeFileSync(join(book, `type${extension}`), script);
  cpSync(resolve(import.meta.dirname, '../../../src/workshop/pack/serve.py'), join(folder, 'serve.py'));
});

afterAll(() => rmSync(folder, { recursive: true }));

const servers: Readonly<Record<string, (() => Promise<TestedServer>) | undefined>> = {
  'site-server.ts': () => serve(options),
  'serve.py': python === undefined ? undefined : () => startPython(python),
};

for (const [name, start] of Object.entries(servers)) {
  describe.skipIf(!start)(name, () => {
    let server: TestedServer;
    const ask = (path: string, headers = {}, method = 'GET') => get(server.port, path, headers, method);
    beforeAll(async () => {
      server = await (start as () => Promise<TestedServer>)();
    });
    afterAll(() => server?.close());

    test.each([
      ['/', 200, 'first page'],
      ['/2-gate/', 200, 'the gate'],
      ['/a%20b.js?x=1', 200, 'run()'],
      ['/nothing', 404, 'no such page'],
      ['/2-gate/index.html/', 404, 'no such page'],
      ['/../secret.txt', 404, 'no such page'],
      ['/../book-of-others', 404, 'no such page'],
      ['/%2e%2e/secret.txt', 404, 'no such page'],
      ['/..%2fsecret.txt', 404, 'no such page'],
      ['/2-gate/..%5c..%5c..%5csecret.txt', 404, 'no such page'],
      ['/%00', 404, 'no such page'],
      ['/%E0%A4%A', 404, 'no such page'],
    ])('%s is answered with %i', async (path, status, body) => {
      expect(await ask(path)).toMatchObject({ status, body });
    });

    test('a folder’s URL redirects to add the trailing slash, keeping the query and the host', async () => {
      expect(await ask('/2-gate?seed=7')).toMatchObject({
        status: 308,
        headers: { location: '/2-gate/?seed=7' },
      });
      expect((await ask('//2-gate')).headers.location ?? '/').toMatch(/^\/(?!\/)/);
    });

    test.each(['POST', 'PUT', 'DELETE', 'OPTIONS', 'TRACE'])('%s is refused', async (method) => {
      expect(await ask('/', {}, method)).toMatchObject({ status: 405, headers: { allow: 'GET, HEAD' } });
    });

    test('cross-origin isolation headers are only sent on localhost and behind HTTPS', async () => {
      const isolated = {
        'cross-origin-opener-policy': 'same-origin',
        'cross-origin-embedder-policy': 'require-corp',
      };
      const headers = { host: '192.168.1.17:4321' };
      expect((await ask('/')).headers).toMatchObject(isolated);
      expect((await ask('/', headers)).headers).not.toHaveProperty('cross-origin-opener-policy');
      expect((await ask('/', { ...headers, 'x-forwarded-proto': 'https' })).headers).toMatchObject(isolated);
    });

    test('each file gets its content type, and text is gzipped if the client accepts it', async () => {
      for (const [extension, type] of Object.entries(contentTypes)) {
        const path = `/type${extension}`;
        const plain = await ask(path);
        expect(plain, path).toMatchObject({ body: script, headers: { 'content-type': type } });
        const { headers, raw } = await ask(path, { 'accept-encoding': 'gzip, deflate' });
        const isPicture = ['.jpg', '.png', '.webp', '.woff2'].includes(extension);
        expect(headers['content-encoding'], path).toBe(isPicture ? undefined : 'gzip');
        expect(String(isPicture ? raw : gunzipSync(raw))).toBe(script);
        expect((await ask(path, { 'accept-encoding': 'gzip;q=0' })).headers).not.toHaveProperty(
          'content-encoding',
        );
      }
    });

    test('pages are revalidated with an ETag, and hashed assets are immutable', async () => {
      const { headers } = await ask('/');
      expect(headers['cache-control']).toBe('no-cache');
      expect(await ask('/', { 'if-none-match': headers.etag })).toMatchObject({ status: 304, body: '' });
      for (const path of ['/_astro/page.DF1abBS2.js', '/runtime/0f3a9c21/story.js'])
        expect((await ask(path)).headers['cache-control']).toContain('immutable');
      expect(await ask('/', {}, 'HEAD')).toMatchObject({ status: 200, body: '' });
    });
  });
}

test('with a base path, the book is only served under that path', async () => {
  const server = await serve({ ...options, base: '/book' });
  expect(server.url).toBe(`http://localhost:${server.port}/book/`);
  expect(await get(server.port, '/book/2-gate/')).toMatchObject({ status: 200, body: 'the gate' });
  expect(await get(server.port, '/2-gate/')).toMatchObject({ status: 404 });
  expect(await get(server.port, '/book')).toMatchObject({ status: 308, headers: { location: '/book/' } });
  await server.close();
});

test('if the port is in use, the server picks a higher one, unless `strictPort` is set', async () => {
  const first = await serve(options);
  const second = await serve({ ...options, port: first.port, strictPort: false });
  expect(second.port).toBeGreaterThan(first.port);
  await second.close();
  await expect(serve({ ...options, port: first.port })).rejects.toThrow('EADDRINUSE');
  await first.close();
});

// macOS only has the loopback address 127.0.0.1.
test.skipIf(process.platform === 'darwin')(
  'with `claimsLocalhost`, the server also listens on localhost, and skips a port that’s in use there',
  async () => {
    const other = await serve({ ...options, host: '127.0.0.1', base: '/other' });
    const server = await serve({
      ...options,
      host: '127.0.0.2',
      port: other.port,
      strictPort: false,
      claimsLocalhost: true,
    });
    expect(server.port).not.toBe(other.port);
    expect(await get(server.port, '/2-gate/')).toMatchObject({ status: 200, body: 'the gate' });
    await Promise.all([other.close(), server.close()]);
  },
);

test('the configurations for static hosts set the same isolation headers', () => {
  for (const file of ['public/_headers', 'public/.htaccess', 'docs/deploy.md']) {
    const text = readFileSync(resolve(import.meta.dirname, '../../..', file), 'utf8').replaceAll('"', '');
    for (const [name, value] of Object.entries(isolationHeaders))
      expect(text, file).toMatch(new RegExp(`${name}:? ${value}`));
    expect(text, 'other sites can show the preview pictures').not.toMatch(/Resource-Policy:? same/);
  }
});

describe('the startup message', () => {
  const address = (ip: string, family: 'IPv4' | 'IPv6' = 'IPv4') =>
    ({ address: ip, family, internal: ip.startsWith('127.') }) as never;

  const everywhere = (others: string[]) => ({ only: undefined, others });

  test('lists the LAN addresses, with virtual interfaces last', () => {
    expect(
      lanAddresses({
        lo: [address('127.0.0.1')],
        docker0: [address('172.17.0.1')],
        wlan0: [address('fe80::1', 'IPv6'), address('192.168.1.17')],
        eth0: [address('169.254.7.7')],
      }),
    ).toEqual(['192.168.1.17', '172.17.0.1']);
  });

  test('says so if the computer isn’t on a network', () => {
    expect(formatGreeting(4321, everywhere([]))).toContain('connected to a network');
  });

  test('says where the server listens, and only lists URLs that work', () => {
    expect(formatGreeting(4321, everywhere([]))).toContain(
      'It listens on every address of this computer, port 4321',
    );
    expect(formatGreeting(4321, serverAddressesOf('127.0.0.1'))).toMatch(
      /on 127.0.0.1 only.*localhost:4321.*can’t open it/s,
    );
    expect(formatGreeting(4321, serverAddressesOf('192.168.1.17'))).toContain('http://localhost:4321/');
    expect(formatGreeting(4321, serverAddressesOf('fd00::7'))).toContain(
      'in this network   http://[fd00::7]:4321/',
    );
  });

  const qrCodeIn = (output: string): string =>
    output
      .split('\n')
      .filter((line) => line.startsWith('\u001b'))
      .map(stripVTControlCharacters)
      .join('\n');

  test('has a QR code for the first LAN address, if there is one', () => {
    for (const addresses of [everywhere(['192.168.1.17', '10.0.0.2']), serverAddressesOf('192.168.1.17')])
      expect(qrCodeIn(formatGreeting(5000, addresses))).toBe(
        renderUnicodeCompact('http://192.168.1.17:5000/', { border: 2 }),
      );
    for (const addresses of [everywhere([]), serverAddressesOf('127.0.0.1')])
      expect(qrCodeIn(formatGreeting(5000, addresses))).toBe('');
  });

  test.skipIf(!python)('includes a QR code for the first LAN address in serve.py', () => {
    const program = `import json, serve
said = serve.greeting(5000, None, ["192.168.1.17", "10.0.0.2"])
print(json.dumps([said, serve.drawn(serve.qr_code("http://192.168.1.17:5000/"))]))`;
    const { stdout } = spawnSync(python ?? '', ['-B', '-c', program], { cwd: folder, encoding: 'utf8' });
    const [output, code] = JSON.parse(stdout) as [string, string];
    expect(qrCodeIn(output)).toBe(stripVTControlCharacters(code));
  });

  test.skipIf(!python)('is the same for both servers with --host', () => {
    const hosts = ['127.0.0.1', '127.0.0.2', '::1', '192.168.1.17', 'fd00::7'];
    const program = `import json, serve
print(json.dumps([serve.greeting(4321, *serve.reach_of(host)) for host in ${JSON.stringify(hosts)}]))`;
    const { stdout } = spawnSync(python ?? '', ['-B', '-c', program], { cwd: folder, encoding: 'utf8' });
    const textLines = (output: string) => output.split('\n').filter((line) => !line.startsWith('\u001b'));
    expect(JSON.parse(stdout).map(textLines)).toEqual(
      hosts.map((host) => textLines(formatGreeting(4321, serverAddressesOf(host)))),
    );
  });

  test.skipIf(!python)(
    'is the same for both servers, and serve.py’s QR codes match the uqr library’s at every size',
    () => {
      const addresses = ['192.168.1.17', '10.0.0.2'];
      const texts = [8, 17, 18, 32, 33, 53, 54, 78, 79, 106].map((length) =>
        'http://'.padEnd(length, 'a.b/c'),
      );
      const program = [
        'import json, serve, sys',
        `codes = [serve.qr_code(text) for text in ${JSON.stringify(texts)}]`,
        `print(json.dumps([serve.greeting(4321, None, ${JSON.stringify(addresses)}), codes]))`,
      ].join('\n');
      const { stdout, stderr } = spawnSync(python ?? '', ['-B', '-c', program], {
        cwd: folder,
        encoding: 'utf8',
      });
      expect(stderr).toBe('');
      const [output, codes] = JSON.parse(stdout) as [string, boolean[][][]];
      const isCode = (line: string) => line.startsWith('\u001b');
      const ours = formatGreeting(4321, everywhere(addresses)).split('\n');
      expect(output.split('\n').filter((line) => !isCode(line))).toEqual(
        ours.filter((line) => !isCode(line)),
      );
      expect(ours).toContain('                    http://10.0.0.2:4321/');
      expect(output.split('\n').filter(isCode)).toHaveLength(ours.filter(isCode).length);
      const theirs = texts.map(
        (text) => encode(text, { ecc: 'L', boostEcc: false, maskPattern: 0, border: 0 }).data,
      );
      expect(codes).toEqual(theirs);
    },
  );
});

async function startPython(command: string): Promise<TestedServer> {
  const child = spawn(command, ['-B', 'serve.py', '--port', '0', '--host', '127.0.0.1'], {
    cwd: folder,
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { ...process.env, PYTHONIOENCODING: 'utf-8' },
  });
  let output = '';
  for await (const part of child.stdout.iterator({ destroyOnReturn: false })) {
    output += part;
    const port = /localhost:(\d+)/.exec(output)?.[1];
    if (port) return { port: Number(port), close: () => child.kill() };
  }
  throw new Error(`serve.py has ended: ${output}`);
}

interface RawResponse {
  readonly status: number | undefined;
  readonly headers: IncomingHttpHeaders;
  readonly raw: Buffer;
  readonly body: string;
}

/** Sends a request with the path exactly as given. `fetch` would normalize `..` segments. */
function get(port: number, path: string, headers = {}, method = 'GET'): Promise<RawResponse> {
  return new Promise((resolve, reject) => {
    request({ host: 'localhost', port, path, headers, method }, (response) => {
      const parts: Buffer[] = [];
      response.on('data', (part: Buffer) => parts.push(part));
      response.on('end', () => {
        const raw = Buffer.concat(parts);
        resolve({ status: response.statusCode, headers: response.headers, raw, body: raw.toString() });
      });
    })
      .on('error', reject)
      .end();
  });
}
