/**
 * Generates service-worker.js from worker.js, by filling in the list of files to cache for offline reading.
 */
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { brotliCompress, constants } from 'node:zlib';
import type { AstroIntegration } from 'astro';
import { BuildCache } from '../build-cache.ts';
import { listFiles } from '../list-files.ts';
import { builtIns } from '../programs/built-ins.ts';

const worker = join(import.meta.dirname, '../../browser/widgets/offline/worker.js');

/**
 * Files that aren't cached for offline use. WebContainers can't start offline. The engine's source and the
 * workshop pack are as large as the rest of the book. The other files are only for hosts, link previews and
 * embeds.
 */
const leftOut = [
  /^runtime\/\w+\/(?:runner|thread|one-program|one-pod|kubectl)\.js$/,
  /^check-webcontainers\/|^_astro\/(?:check-webcontainers|shell)\..*js$/,
  // These scripts are also packed into on-demand.js (see src/runtime/assets.ts).
  /^runtime\/\w+\/(?:engine-.*|past)\.js$/,
  /^source\/|^from-file\/|^one-pod\.(?:zip|tgz)$/,
  /^_headers$|^_redirects$|^404\.html$|^cards\/|^embed\/|^\./,
  // These have to come from the server's current release.
  /^service-worker\.|^check-release\.|^offline-size\./,
];
const isLeftOut = (file: string): boolean =>
  leftOut.some((pattern) => pattern.test(file)) || !/\.\w+$/.test(file);

/** Lists the source pages that are saved anyway: the editable built-in plugins, and their folders. */
const listEditableSources = (): string[] =>
  builtIns().flatMap(({ file }) => [file, posix.dirname(file)].map((path) => `source/${path}/index.html`));

/**
 * The Astro integration. It hashes the built files, so it must run after anything that changes a script or
 * style sheet.
 */
export function offline(): AstroIntegration {
  return {
    name: 'offline',
    hooks: {
      'astro:build:done': async ({ dir, logger }) => {
        const { count, bytes } = await writeWorker(fileURLToPath(dir));
        logger.info(
          `${count} files can be saved for reading offline, ${(bytes / 1e6).toFixed(1)} MB compressed`,
        );
      },
    },
  };
}

const sizes = new BuildCache('compressed-sizes');

interface HashedFile {
  readonly content: Buffer;
  readonly hash: string;
}

/** Compresses a few files at a time, because each Brotli encoder takes megabytes of memory. */
const sumCompressedBytes = (files: readonly HashedFile[]): Promise<number> =>
  Readable.from(files)
    .map(compressedBytes, { concurrency: 4 })
    .reduce((sum: number, size: number) => sum + size, 0);

async function compressedBytes({ content, hash }: HashedFile): Promise<number> {
  const cached = sizes.read(hash);
  if (cached) return Number(cached.toString());
  const { length } = await promisify(brotliCompress)(content, {
    params: { [constants.BROTLI_PARAM_QUALITY]: 5 },
  });
  sizes.write(hash, String(length));
  return length;
}

const hashOf = (content: Buffer | string): string =>
  createHash('sha256').update(content).digest('hex').slice(0, 24);

const version = /<meta name="version" content="\w*">/;

/**
 * Adds a page's content hash to it as a `<meta>` tag. Hosts often modify pages, such as to add a script, so
 * the service worker can't verify a page by hashing the response.
 */
function withVersion(html: string): { html: string; hash: string } {
  const page = html.replace(version, '');
  const hash = hashOf(page);
  return { html: page.replace('</head>', `<meta name="version" content="${hash}"></head>`), hash };
}

const FALLBACK_PAGE = /^offline\/index\.html$/;
const LESSON_PAGES = /^(?:\d+-|first-day\/).*\.html$/;

/** Lists the pages that match `pattern`, each after the scripts and style sheets that it links to. */
function listPagesWithAssets(folder: string, names: readonly string[], pattern: RegExp): string[] {
  const paths = names
    .filter((name) => pattern.test(name))
    .flatMap((page) => [...(readFileSync(join(folder, page), 'utf8').match(/_astro\/[\w.-]+/g) ?? []), page]);
  return [...new Set(paths)].filter((path) => names.includes(path));
}

export async function writeWorker(folder: string): Promise<{ count: number; bytes: number }> {
  const editable = listEditableSources();
  const names = listFiles(folder).filter((name) => !isLeftOut(name) || editable.includes(name));
  const fallbackFiles = listPagesWithAssets(folder, names, FALLBACK_PAGE);
  // The connection may drop while the worker is saving, so the most useful files come first.
  const savingOrder = new Set([
    ...fallbackFiles,
    ...listPagesWithAssets(folder, names, LESSON_PAGES),
    ...names,
  ]);
  const files: Record<string, string> = {};
  const hashedFiles: HashedFile[] = [];
  for (const name of savingOrder) {
    const content = readFileSync(join(folder, name));
    let hash = hashOf(content);
    if (name.endsWith('.html')) {
      const page = withVersion(content.toString());
      hash = page.hash;
      writeFileSync(join(folder, name), page.html);
    }
    files[name] = hash;
    hashedFiles.push({ content, hash });
  }
  const bytes = await sumCompressedBytes(hashedFiles);
  writeFileSync(
    join(folder, 'service-worker.js'),
    readFileSync(worker, 'utf8')
      .replace('__FILES__', () => JSON.stringify(files))
      .replace('__FALLBACK_FILES__', () => JSON.stringify(fallbackFiles))
      .replace('__BYTES__', String(bytes)),
  );
  // The size has a file of its own, because putting it in the pages would change all of them in every release.
  writeFileSync(join(folder, 'offline-size.json'), JSON.stringify({ bytes }));
  return { count: names.length, bytes };
}
