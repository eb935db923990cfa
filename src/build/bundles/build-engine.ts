/**
 * Builds what runs inside a cell's runtime: the engine, the sandbox's frame with its worker, and for WebContainer's Node
 * the runner of cells and the two commands of the Lab. The site's build and its dev server call `buildRuntimeAssets`, and so
 * does scripts/build-engine.ts.
 */
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { type OutputChunk, rolldown } from 'rolldown';
import { FIRST_RUN, ON_DEMAND, PARTS_BY_PROGRAM, SEPARATE_PARTS } from '../../runtime/assets.ts';
import type { EngineNames } from '../../runtime/link/link.ts';
import { engineTypes } from '../prerender/engine-types.ts';
import { runAtBuild } from '../prerender/prerender.ts';
import { engineChunks, type ModulesByProgram } from './engine-chunks.ts';
import { inlineDescriptions } from './inline-descriptions.ts';
import { checkOneCopy } from './one-copy.ts';
import { onlyTypeStripping } from './only-type-stripping.ts';

export interface RuntimeAssetsOptions {
  /** The engine's entry file; a test may bring its own. */
  engine?: string;
  /** Readable output for debugging; minified by default. */
  readable?: boolean;
  /** Programs whose parts are grouped and listed, such as `steps/rollout.ts`. The build runs them to find out. */
  programs?: readonly string[];
}

export interface BuiltAsset {
  name: string;
  bytes: number;
  brotliBytes: number;
  /** Whether the first run of a cell needs it in the sandbox. */
  loaded: 'at first' | 'on demand';
}

const root = resolve(import.meta.dirname, '../../..');
const src = join(root, 'src');
const ENGINE = join(src, 'engine/index.ts');

/** All modules that this process has put into runtime files, for the notices of third parties. */
export const bundledModules = new Set<string>();

/** What a sandbox loads on demand beside the engine. */
const sandboxScripts = {
  'past.js': 'runtime/sandbox/past-run.ts',
  'parser.js': 'runtime/sandbox/parser.ts',
  'simulated-node.js': 'runtime/sandbox/node/simulated-node.ts',
};

/** What runs in WebContainer's Node beside the engine. */
const nodeScripts = {
  'runner.js': 'runtime/webcontainer/runner.ts',
  'thread.js': 'runtime/webcontainer/thread.ts',
  'one-program.js': 'runtime/webcontainer/one-program.ts',
  'one-pod.js': 'runtime/bridge/serve.ts',
  'kubectl.js': 'runtime/bridge/kubectl.ts',
};

/** The bundles that run in one thread. */
const realms = [
  ['frame.js', 'parser.js'],
  ['engine', 'worker', 'past.js', 'simulated-node.js'],
  ['engine', 'thread.js'],
  ['engine', 'one-pod.js'],
];

/** Fills `outdir`, which it empties first. */
export async function buildRuntimeAssets(
  outdir: string,
  { engine = ENGINE, readable = false, programs = [] }: RuntimeAssetsOptions = {},
): Promise<void> {
  await rm(outdir, { recursive: true, force: true });
  await mkdir(outdir, { recursive: true });
  const input = {
    engine,
    ...(engine === ENGINE && {
      story: join(src, 'explain/story/show.ts'),
      rehearsal: join(src, 'extras/rehearsal/core/show.ts'),
      startup: join(src, 'explain/admission/startup/check.ts'),
    }),
  };
  const { chunks, exported, atFirst, partsByProgram } = await engineChunks(
    input,
    await modulesOf(programs),
    !readable,
  );
  for (const id of chunks.flatMap(({ moduleIds }) => moduleIds)) bundledModules.add(id);
  await writeFile(join(outdir, PARTS_BY_PROGRAM), JSON.stringify(partsByProgram));
  for (const { fileName, code } of chunks) await writeFile(join(outdir, fileName), code);
  // Each separate part is for one page, so it isn't among the parts that every page fetches.
  const engineFiles = chunks.map(({ fileName }) => fileName).filter((name) => !SEPARATE_PARTS.includes(name));

  const names: EngineNames = { values: exported, types: await engineTypes(engine) };
  const ENGINE_NAMES = JSON.stringify(names);
  const script = (input: string, options: BundleOptions) =>
    chunkOf(join(src, input), { minify: !readable, ...options });
  const worker = await script('runtime/sandbox/worker.ts', {
    format: 'iife',
    define: { ENGINE_EXPORTS: JSON.stringify(exported) },
  });
  const frame = await script('runtime/sandbox/frame.ts', {
    format: 'iife',
    define: { WORKER_SCRIPT: JSON.stringify(worker.code) },
  });
  const scripts: Record<string, OutputChunk> = { 'frame.js': frame };
  for (const [name, input] of Object.entries({ ...nodeScripts, ...sandboxScripts })) {
    const platform = name in nodeScripts ? 'node' : 'browser';
    scripts[name] = await script(input, { format: 'esm', platform, define: { ENGINE_NAMES } });
  }
  const modules = Object.assign({}, ...chunks.map((chunk) => chunk.modules));
  const bundles = Object.entries({ ...scripts, worker, engine: { modules } });
  for (const realm of realms) checkOneCopy(bundles.filter(([name]) => realm.includes(name)));
  for (const [name, { code }] of Object.entries(scripts)) await writeFile(join(outdir, name), code);
  await writeFile(
    join(outdir, 'assets.json'),
    JSON.stringify({ engine: engineFiles, sandbox: Object.keys(sandboxScripts) }),
  );
  const later = engineFiles.filter((name) => !atFirst.includes(name));
  await pack(outdir, ON_DEMAND, [...later, ...Object.keys(sandboxScripts)], 'onePodParts=');
  // In this order they compress best.
  const first = ['frame.js', ...atFirst.toReversed(), PARTS_BY_PROGRAM];
  await pack(outdir, FIRST_RUN, first);
  await Promise.all(first.map((name) => rm(join(outdir, name))));
}

/** Puts files into one: one request instead of a chain of them, and it compresses better. */
async function pack(outdir: string, file: string, names: readonly string[], prefix = ''): Promise<void> {
  const texts = await Promise.all(
    names.map(async (name) => [name, await readFile(join(outdir, name), 'utf8')] as const),
  );
  await writeFile(join(outdir, file), prefix + JSON.stringify(Object.fromEntries(texts)));
}

async function modulesOf(programs: readonly string[]): Promise<ModulesByProgram> {
  const entries = programs.map(async (key) => {
    const { modules } = await runAtBuild(join('content/cells', key), { root });
    return [key, new Set(modules.map((path) => join(root, path)))] as const;
  });
  return new Map(await Promise.all(entries));
}

export interface BundleOptions {
  readonly format: 'iife' | 'esm';
  readonly platform?: 'browser' | 'node';
  readonly define?: Record<string, string>;
  readonly minify?: boolean;
}

/** One script with all that it imports but the engine. */
export const bundled = async (input: string, options: BundleOptions): Promise<string> =>
  (await chunkOf(input, options)).code;

async function chunkOf(
  input: string,
  { format, platform = 'browser', define = {}, minify = false }: BundleOptions,
): Promise<OutputChunk> {
  const bundle = await rolldown({
    input,
    platform,
    resolve: { mainFields: ['module', 'main'] },
    external: ['#engine'],
    transform: { define },
    plugins: [onlyTypeStripping, inlineDescriptions],
    logLevel: 'warn',
  });
  const { output } = await bundle.generate({ format, minify, comments: !minify, codeSplitting: false });
  for (const id of output[0].moduleIds) bundledModules.add(id);
  return output[0];
}

/** The built files in this folder and their sizes, the largest first. */
export async function runtimeSizes(folder: string): Promise<BuiltAsset[]> {
  const names = (await readdir(folder)).filter((name) => name !== 'assets.json');
  const assets = await Promise.all(
    names.map(async (name) => {
      const bytes = await readFile(join(folder, name));
      return {
        name,
        bytes: bytes.length,
        brotliBytes: brotliCompressSync(bytes).length,
        loaded: name === FIRST_RUN ? ('at first' as const) : ('on demand' as const),
      };
    }),
  );
  return assets.sort((a, b) => b.brotliBytes - a.brotliBytes);
}
