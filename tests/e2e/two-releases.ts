/** Derives a second release from the built book, and serves both from a plain static host. */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { basename, dirname, extname, join, resolve } from 'node:path';
import { contentTypes } from '../../src/cli/site/content-types.ts';
import { writeWorker } from '../../src/generator/integrations/offline.ts';
import { writeIndex } from '../../src/generator/integrations/search.ts';
import { FIRST_RUN } from '../../src/runtime/assets.ts';
import { inlineScript } from '../../src/runtime/sandbox/frame-document.ts';

const dist = resolve(import.meta.dirname, '../..', process.env['SITE_FOLDER'] ?? 'dist');

export const STEP = '3-handoff/score/';
export const EMBED = 'embed/score/v3/';
/** The text that the second release adds to each page's heading, and to each meaning in the glossary. */
export const SECOND_EDITION = 'second edition';

const PAGES = ['', STEP, EMBED, 'search/', 'offline/', 'class/', '7-life/first-request/'];

const isFile = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() ?? false;
const read = (file: string): string => readFileSync(join(dist, file), 'utf8');

/** Lists a few pages, and the files that they need. Monaco is left out, because the tests use CodeMirror. */
function listFiles(): string[] {
  const inFolders = ['_astro', 'runtime', 'traces'].flatMap((folder) =>
    readdirSync(join(dist, folder), { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
  );
  return [
    ...PAGES.map((path) => `${path}index.html`),
    ...inFolders,
    'icon.svg',
    'glossary.json',
    'class/catalog.json',
    'class/pictures.json',
    'stories/pod.json',
    'check-release.js',
  ]
    .filter((file) => isFile(join(dist, file)))
    .filter((file) => !/^monaco-|\.worker-/.test(basename(file)));
}

/**
 * Writes the folders `first` and `second`. In the second release, every hash in a path is different, and so are
 * the sandbox's script, the pages' policies and the search index.
 */
export async function writeReleases(folder: string): Promise<void> {
  const files = listFiles();
  const [, runtime = ''] = /name="runtime" content="(\w+)"/.exec(read('index.html')) ?? [];
  const hashedNames = new Set(
    files.filter((file) => file.startsWith('_astro')).map((file) => basename(file)),
  );
  const rename = (text: string): string =>
    text
      .replaceAll(runtime, '22222222')
      .replace(/(?<=[/"'`])[\w.-]+\.(?:js|css)\b/g, (name) => (hashedNames.has(name) ? `2-${name}` : name));

  const firstRun = JSON.parse(read(files.find((file) => file.endsWith(FIRST_RUN)) ?? ''));
  const frame = `${firstRun['frame.js']};0`;
  const [oldPolicy = '', newPolicy = ''] = [firstRun['frame.js'], frame].map((script) =>
    createHash('sha256').update(inlineScript(script)).digest('base64'),
  );
  const derive = (file: string): string => {
    if (file.endsWith(FIRST_RUN)) return JSON.stringify({ ...firstRun, 'frame.js': frame });
    if (file === 'glossary.json') return read(file).replaceAll('":"', `":"${SECOND_EDITION}: `);
    if (!file.endsWith('.html')) return rename(read(file));
    return rename(read(file)).replace(oldPolicy, newPolicy).replace('</h1>', `, ${SECOND_EDITION}</h1>`);
  };

  const [first, second] = [join(folder, 'first'), join(folder, 'second')];
  for (const file of files) {
    cpSync(join(dist, file), join(first, file));
    const target = join(second, rename(file.replaceAll('\\', '/')));
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(
      target,
      /\.(?:html|js|json|css)$/.test(file) ? derive(file) : readFileSync(join(dist, file)),
    );
  }
  await writeWorker(first);
  await writeWorker(second);
  await writeIndex(second);
}

export interface StaticHost {
  readonly url: string;
  /** Matches the paths that browsers may cache. They have to request all others again. */
  cacheable: RegExp | undefined;
  /** Matches the paths that get a 404, even though the release has them. */
  missing: RegExp | undefined;
  /** The paths that have been requested since the current release was published. */
  readonly requested: Set<string>;
  /** Publishes the second release. The first one's files are deleted, unless `keepsOldFiles` is set. */
  deploy(options?: { keepsOldFiles: boolean }): void;
  close(): Promise<void>;
}

/** Serves the first release from `folder`. Like most static hosts, it ignores queries. */
export async function startStaticHost(folder: string): Promise<StaticHost> {
  let roots = [join(folder, 'first'), dist];
  const server = createServer((request, response) => {
    const path = new URL(request.url ?? '', 'http://localhost').pathname.replace('/book/', '');
    const name = path.replace(/(^|\/)$/, '$1index.html');
    host.requested.add(name);
    const file = roots.map((root) => join(root, name)).find(isFile);
    if (!file || host.missing?.test(name)) return void response.writeHead(404).end();
    response.writeHead(200, {
      'content-type': contentTypes[extname(file)] ?? 'application/octet-stream',
      'cache-control': host.cacheable?.test(name) ? 'max-age=600' : 'no-cache',
    });
    response.end(readFileSync(file));
  });
  await once(server.listen(0, 'localhost'), 'listening');
  const host: StaticHost = {
    url: `http://localhost:${(server.address() as AddressInfo).port}/book/`,
    cacheable: undefined,
    missing: undefined,
    requested: new Set(),
    deploy(options) {
      roots = [join(folder, 'second'), ...(options?.keepsOldFiles ? roots : [])];
      host.missing = undefined;
      host.requested.clear();
    },
    async close() {
      server.closeAllConnections();
      await once(server.close(), 'close');
    },
  };
  return host;
}
