/**
 * Bundles the Monaco editor separately from the pages' scripts, and caches the result in .cache/monaco. It's
 * larger than everything else together, and rarely changes.
 */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { cp, mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join, relative, resolve } from 'node:path';
import { build, type Plugin } from 'vite';
import { packagesOf } from '../integrations/third-party-notices.ts';
import { fetchBeforeImport } from './fetch-before-import.ts';
import { buildTargets } from './oldest-browsers.ts';

const root = resolve(import.meta.dirname, '../../..');
const cache = join(root, '.cache/monaco');
/** The file that lists the cached bundle's inputs, to detect when it's stale. */
const manifestFile = join(cache, 'made-of.json');
const bundlers = ['vite', 'rolldown', 'lightningcss'].map((name) => `node_modules/${name}`);

interface CacheManifest {
  /** The bundled modules from node_modules, for the license notices. */
  readonly packaged: readonly string[];
  /** The content hashes of our own source files and of each package's package.json, by path. */
  readonly own: Readonly<Record<string, string>>;
}

/**
 * Copies `editor/monaco.js` and its chunks into `folder`, after rebuilding them if they're stale. Returns the
 * paths of the third-party modules in them.
 */
export async function addMonaco(folder: string): Promise<readonly string[]> {
  const cached = await readManifest();
  const current = cached && (await isCurrent(cached)) ? cached : await bundle();
  // In a fresh clone, the folder doesn't exist yet. `cp` would create it, and fail if another job is faster.
  await mkdir(folder, { recursive: true });
  await cp(join(cache, 'site'), folder, { recursive: true });
  return current.packaged.map((path) => join(root, path));
}

async function readManifest(): Promise<CacheManifest | undefined> {
  return JSON.parse(await readFile(manifestFile, 'utf8').catch(() => 'null')) ?? undefined;
}

async function isCurrent({ own }: CacheManifest): Promise<boolean> {
  const hashes = await Promise.all(Object.keys(own).map(hashOf));
  return Object.values(own).every((hash, at) => hash === hashes[at]);
}

const hashOf = async (path: string): Promise<string> =>
  createHash('sha256')
    .update(await readFile(join(root, path)).catch(() => 'gone'))
    .digest('hex');

async function bundle(): Promise<CacheManifest> {
  const modules = new Set<string>();
  const collectModules = (): Plugin => ({
    name: 'modules',
    generateBundle(_options, files) {
      for (const file of Object.values(files))
        if (file.type === 'chunk') for (const id of file.moduleIds) modules.add(id);
    },
  });
  const tempDir = join(cache, `site-${process.pid}`);
  await build({
    configFile: false,
    root,
    base: './',
    publicDir: false,
    logLevel: 'warn',
    plugins: [collectModules(), fetchBeforeImport],
    worker: { format: 'es', plugins: () => [collectModules()] },
    build: {
      outDir: tempDir,
      assetsDir: '_astro',
      emptyOutDir: true,
      target: buildTargets,
      chunkSizeWarningLimit: 10_000,
      rolldownOptions: {
        input: join(root, 'src/browser/widgets/editor/monaco-parts.ts'),
        // Keeps Vite's preload helper in the entry. The page fetches only that file before it imports it.
        preserveEntrySignatures: 'allow-extension',
        checks: { bundlerTimings: false },
        output: {
          entryFileNames: 'editor/monaco.js',
          chunkFileNames: '_astro/monaco-[name].[hash].js',
          assetFileNames: '_astro/monaco-[name].[hash][extname]',
        },
      },
    },
  });
  const paths = [...modules]
    .map((id) => relative(root, id.replace(/^\0|\?.*$/g, '')).replaceAll('\\', '/'))
    .filter((path) => existsSync(join(root, path)));
  const isPackaged = (path: string): boolean => path.startsWith('node_modules/');
  const inputFiles = [
    ...[...packagesOf(paths), ...bundlers].map((folder) => `${folder}/package.json`),
    'src/generator/bundles/build-monaco.ts',
    'src/generator/bundles/fetch-before-import.ts',
    'src/generator/bundles/oldest-browsers.ts',
    ...paths.filter((path) => !isPackaged(path)),
  ];
  const manifest: CacheManifest = {
    packaged: paths.filter(isPackaged),
    own: Object.fromEntries(
      await Promise.all([...new Set(inputFiles)].map(async (path) => [path, await hashOf(path)])),
    ),
  };
  await rm(join(cache, 'site'), { recursive: true, force: true });
  await rename(tempDir, join(cache, 'site'));
  await writeFile(manifestFile, JSON.stringify(manifest));
  return manifest;
}
