/**
 * The pack for a workshop: one zip with the book, a server for Node and one for Python. The build puts it next to the
 * book (src/generator/integrations/workshop-pack.ts).
 *
 *     npm run pack                       builds the book, and copies the pack out of it
 *     node src/generator/pack/pack.ts [FILE.zip]    copies the pack from the existing dist
 */
import { copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { unzipSync } from 'fflate';
import { rolldown } from 'rolldown';
import { ON_DEMAND, parseParts } from '../../runtime/assets.ts';
import { addPackAttribute, createZip, PACK_FILE } from '../../workshop/pack/pack-zip.ts';
import { findRuntimePath } from '../bundles/runtime-path.ts';
import { noticeOf, packagesOf } from '../integrations/third-party-notices.ts';
import { listFiles } from '../list-files.ts';
import { packedDocs } from './packed-docs.ts';

const root = resolve(import.meta.dirname, '../../..');
const workshop = join(root, 'src/workshop/pack');

/** The pack's size limit, which keeps it small enough to download over a bad network. */
export const PACK_BYTES_MAX = 25_000_000;

export interface PackInfo {
  readonly file: string;
  readonly bytes: number;
  /** The compressed size of each top-level file or folder, largest first. */
  readonly parts: ReadonlyMap<string, number>;
}

/**
 * Zips the built book with the servers and docs, and writes the zip into `dist`. Returns its size in bytes.
 */
export async function writePack(dist: string): Promise<number> {
  const contents: Record<string, Uint8Array> = {
    'README.txt': readFileSync(join(workshop, 'README.txt')),
    LICENSE: readFileSync(join(root, 'LICENSE')),
    ...Object.fromEntries(Object.entries(packedDocs(root)).map(([path, text]) => [path, Buffer.from(text)])),
    'serve.mjs': Buffer.from(await bundleNodeServer()),
    'serve.py': readFileSync(join(workshop, 'serve.py')),
    ...readBookFiles(dist),
  };
  const zip = await createZip(contents);
  writeFileSync(join(dist, PACK_FILE), zip);
  return zip.length;
}

/** Returns the path and the sizes of the pack in `dist`. Throws if it hasn't been built. */
export function readPackInfo(dist = join(root, 'dist')): PackInfo {
  const file = join(dist, PACK_FILE);
  if (!existsSync(file)) throw new Error(`There’s no ${file}. Run npm run pack, without ONE_POD_PACK=none.`);
  const zip = readFileSync(file);
  return { file, bytes: zip.length, parts: readFolderSizes(zip) };
}

/**
 * Reads the book's files for the zip. Leaves out link preview images, and the engine's chunks, which the
 * servers extract from on-demand.js.
 */
function readBookFiles(dist: string): Record<string, Uint8Array> {
  const runtime = findRuntimePath(dist);
  const parts = Object.keys(parseParts(readFileSync(join(dist, runtime, ON_DEMAND), 'utf8')));
  const leftOut = new Set([PACK_FILE, ...parts.map((name) => `${runtime}/${name}`)]);
  const names = listFiles(dist).filter((name) => !name.startsWith('cards/') && !leftOut.has(name));
  return Object.fromEntries(
    names.map((name) => [`book/${name}`, addPackAttribute(name, readFileSync(join(dist, name)))]),
  );
}

/** Bundles the server into one file that runs on Node.js 18 or later. */
async function bundleNodeServer(): Promise<string> {
  const bundle = await rolldown({
    input: join(workshop, 'start.ts'),
    platform: 'node',
    transform: { target: 'node18' },
  });
  const { output } = await bundle.generate({
    format: 'esm',
    codeSplitting: false,
    banner: ({ moduleIds }) => commentOf(packagesOf(moduleIds).map(noticeOf)),
  });
  await bundle.close();
  return output[0].code;
}

const commentOf = (notices: readonly string[]): string =>
  ['This file contains these libraries:', ...notices].join('\n\n').replace(/^/gm, '// ');

/** Returns the compressed size of each top-level file or folder, without extracting any file. */
function readFolderSizes(zip: Uint8Array): Map<string, number> {
  const sizes = new Map<string, number>();
  unzipSync(zip, {
    filter({ name, size }) {
      const part = name
        .split('/')
        .slice(1, name.includes('/book/') ? 3 : 2)
        .join('/');
      sizes.set(part, (sizes.get(part) ?? 0) + size);
      return false;
    },
  });
  return new Map([...sizes].sort(([, a], [, b]) => b - a));
}

const formatMegabytes = (bytes: number): string => `${(bytes / 1_000_000).toFixed(2)} MB`;

if (import.meta.main) {
  const [target = 'one-pod.zip'] = process.argv.slice(2);
  const { file, bytes, parts } = readPackInfo();
  copyFileSync(file, resolve(target));
  for (const [name, size] of [...parts].slice(0, 8))
    console.log(`${formatMegabytes(size).padStart(9)}  ${name}`);
  console.log(
    `${formatMegabytes(bytes).padStart(9)}  in all, of at most ${formatMegabytes(PACK_BYTES_MAX)}: ${resolve(target)}`,
  );
  if (bytes > PACK_BYTES_MAX) process.exitCode = 1;
}
