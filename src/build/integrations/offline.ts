/** Writes the book's service worker: `worker.js` with a list of the files that it saves. */
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { brotliCompressSync, constants } from 'node:zlib';
import type { AstroIntegration } from 'astro';
import { BuildCache } from '../book/build-cache.ts';

const worker = join(import.meta.dirname, '../../browser/widgets/offline/worker.js');

/**
 * What isn't needed without a network: WebContainers can't start then. The engine's source and the workshop's pack are as
 * large as the rest of the book. The other files are for hosts, and for sites that show a preview or embed a close-up.
 */
const leftOut = [
  /^runtime\/(?:runner|thread|one-program|one-pod|kubectl)\.js$/,
  // on-demand.js has them, too (src/runtime/assets.ts).
  /^runtime\/(?:engine-.*|parser|past)\.js$/,
  /^source\/|^from-file\/|^one-pod\.(?:zip|tgz)$/,
  /^_headers$|^_redirects$|^404\.html$|^cards\/|^embed\/|^\./,
  /^service-worker\./,
];
const isLeftOut = (file: string): boolean =>
  leftOut.some((pattern) => pattern.test(file)) || !/\.\w+$/.test(file);

/** Comes after everything that changes a script or a style sheet. */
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

function compressedBytes(content: Buffer, hash: string): number {
  const known = sizes.read(hash);
  if (known) return Number(known.toString());
  const { length } = brotliCompressSync(content, { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } });
  sizes.write(hash, String(length));
  return length;
}

const hashOf = (content: Buffer | string): string =>
  createHash('sha256').update(content).digest('hex').slice(0, 24);

const version = /<meta name="version" content="\w*">/;

/**
 * A page with its own hash in it. Hosts often change pages, for example to add a script, so the service worker can't
 * recognize a page by hashing what it gets.
 */
function withVersion(html: string): { html: string; hash: string } {
  const page = html.replace(version, '');
  const hash = hashOf(page);
  return { html: page.replace('</head>', `<meta name="version" content="${hash}"></head>`), hash };
}

export async function writeWorker(folder: string): Promise<{ count: number; bytes: number }> {
  const names = (await readdir(folder, { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name).slice(join(folder, '/').length).replaceAll('\\', '/'))
    .filter((name) => !isLeftOut(name))
    .sort();
  const files: Record<string, string> = {};
  let bytes = 0;
  for (const name of names) {
    const content = readFileSync(join(folder, name));
    let hash = hashOf(content);
    if (name.endsWith('.html')) {
      const page = withVersion(content.toString());
      hash = page.hash;
      writeFileSync(join(folder, name), page.html);
    }
    files[name] = hash;
    bytes += compressedBytes(content, hash);
  }
  writeFileSync(
    join(folder, 'service-worker.js'),
    readFileSync(worker, 'utf8')
      .replace('__FILES__', () => JSON.stringify(files))
      .replace('__BYTES__', String(bytes)),
  );
  return { count: names.length, bytes };
}
