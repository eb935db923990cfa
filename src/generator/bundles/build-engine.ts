/**
 * Bundles the code that runs readers' programs: the engine, the sandbox's frame and worker, and the scripts
 * for WebContainers.
 */
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { type OutputChunk, rolldown } from 'rolldown';
import {
  FIRST_RUN,
  FIRST_RUN_FILES,
  ON_DEMAND,
  PARTS_BY_PROGRAM,
  SEPARATE_PARTS,
} from '../../runtime/assets.ts';
import type { ExportedNames } from '../../runtime/link/exported-names.ts';
import { readExportedTypeNames } from '../programs/engine-types.ts';
import { runAtBuild } from '../programs/prerender.ts';
import { buildEngineChunks, type ModulesByProgram } from './engine-chunks.ts';
import { inlineDescriptions } from './inline-descriptions.ts';
import { assertNoDuplicateModules } from './one-copy.ts';

export interface RuntimeAssetsOptions {
  /** The engine's entry file. Tests can override it. */
  engine?: string;
  /** Whether to skip minification, for debugging. */
  readable?: boolean;
  /**
   * Programs to optimize the engine's chunks for, such as `steps/rollout.ts`. Each is run to see which
   * modules it loads.
   */
  programs?: readonly string[];
}

export interface BuiltAsset {
  name: string;
  bytes: number;
  brotliBytes: number;
  /** When the sandbox downloads the file: before its first run, or only once it's needed. */
  loaded: 'at first' | 'on demand';
}

const root = resolve(import.meta.dirname, '../../..');
const src = join(root, 'src');
const ENGINE = join(root, 'packages/simulator/src/index.ts');

/** The IDs of all modules that this process has bundled, for third-party-notices.txt. */
export const bundledModules = new Set<string>();

/** The scripts that a sandbox loads on demand, apart from the engine, by output name. */
const sandboxScripts = {
  'past.js': 'runtime/sandbox/past-run.ts',
  'simulated-node.js': 'runtime/sandbox/node/simulated-node.ts',
};

/** The scripts that run in a WebContainer's Node.js, apart from the engine, by output name. */
const nodeScripts = {
  'runner.js': 'runtime/webcontainer/runner.ts',
  'thread.js': 'runtime/webcontainer/thread.ts',
  'one-program.js': 'runtime/webcontainer/one-program.ts',
  'one-pod.js': 'runtime/bridge/serve.ts',
  'kubectl.js': 'runtime/bridge/kubectl.ts',
};

/**
 * Each list has bundles that run in the same thread, so they mustn't duplicate a module that has classes or
 * state.
 */
const realms = [
  ['frame.js', 'parser.js'],
  ['engine', 'worker', 'past.js', 'simulated-node.js'],
  ['engine', 'thread.js'],
  ['engine', 'one-pod.js'],
];

/** The text of each runtime file, by name. */
export type RuntimeAssets = Readonly<Record<string, string>>;

/** Empties `outdir`, and writes the runtime's files to it. */
export async function writeRuntimeAssets(outdir: string, assets: RuntimeAssets): Promise<void> {
  await rm(outdir, { recursive: true, force: true });
  await mkdir(outdir, { recursive: true });
  for (const [name, text] of Object.entries(assets)) await writeFile(join(outdir, name), text);
}

export const buildRuntimeAssets = async (outdir: string, options?: RuntimeAssetsOptions): Promise<void> =>
  writeRuntimeAssets(outdir, await bundleRuntimeAssets(options));

export async function bundleRuntimeAssets({
  engine = ENGINE,
  readable = false,
  programs = [],
}: RuntimeAssetsOptions = {}): Promise<RuntimeAssets> {
  const input = {
    engine,
    ...(engine === ENGINE && {
      story: join(src, 'explain/story/show.ts'),
      rehearsal: join(src, 'extras/rehearsal/core/show.ts'),
      startup: join(src, 'explain/admission/startup/check.ts'),
      continue: join(src, 'explain/admission/startup/continue-cluster.ts'),
    }),
  };
  const { chunks, exported, partsByProgram } = await buildEngineChunks(
    input,
    await findLoadedModules(programs),
    !readable,
  );
  for (const id of chunks.flatMap(({ moduleIds }) => moduleIds)) bundledModules.add(id);
  const files: Record<string, string> = { [PARTS_BY_PROGRAM]: JSON.stringify(partsByProgram) };
  for (const { fileName, code } of chunks) files[fileName] = code;
  // Only one page needs each of the `SEPARATE_PARTS`, so leave them out of the files that every page fetches.
  const engineFiles = chunks.map(({ fileName }) => fileName).filter((name) => !SEPARATE_PARTS.includes(name));

  const names: ExportedNames = { values: exported, types: await readExportedTypeNames(engine) };
  const ENGINE_NAMES = JSON.stringify(names);
  const script = (input: string, options: BundleOptions) =>
    buildChunk(join(src, input), { minify: !readable, ...options });
  const worker = await script('runtime/sandbox/worker.ts', {
    format: 'iife',
    define: { ENGINE_EXPORTS: JSON.stringify(exported) },
  });
  const frame = await script('runtime/sandbox/frame.ts', {
    format: 'iife',
    define: { WORKER_SCRIPT: JSON.stringify(worker.code) },
  });
  const parser = await script('runtime/sandbox/parser.ts', { format: 'esm', define: { ENGINE_NAMES } });
  const scripts: Record<string, OutputChunk> = { 'frame.js': frame, 'parser.js': parser };
  for (const [name, input] of Object.entries({ ...nodeScripts, ...sandboxScripts })) {
    const platform = name in nodeScripts ? 'node' : 'browser';
    scripts[name] = await script(input, { format: 'esm', platform, define: { ENGINE_NAMES } });
  }
  const modules = Object.assign({}, ...chunks.map((chunk) => chunk.modules));
  const bundles = Object.entries({ ...scripts, worker, engine: { modules } });
  for (const realm of realms) assertNoDuplicateModules(bundles.filter(([name]) => realm.includes(name)));
  for (const [name, { code }] of Object.entries(scripts)) files[name] = code;
  files['assets.json'] = JSON.stringify({ engine: engineFiles, sandbox: Object.keys(sandboxScripts) });

  // Files in one JSON object take a single request, and compress better.
  const pack = (names: readonly string[]): string =>
    JSON.stringify(Object.fromEntries(names.map((name) => [name, files[name]])));
  const later = engineFiles.filter((name) => !FIRST_RUN_FILES.includes(name));
  files[ON_DEMAND] = `onePodParts=${pack([...later, ...Object.keys(sandboxScripts)])}`;
  files[FIRST_RUN] = pack(FIRST_RUN_FILES);
  for (const name of FIRST_RUN_FILES) delete files[name];
  return files;
}

async function findLoadedModules(programs: readonly string[]): Promise<ModulesByProgram> {
  const entries = programs.map(async (key) => {
    const { modules } = await runAtBuild(join('content/cells', key), { root, listsModules: true });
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

/** Bundles an entry file and its imports into one script. `#engine` stays external. */
export const bundleScript = async (input: string, options: BundleOptions): Promise<string> =>
  (await buildChunk(input, options)).code;

async function buildChunk(
  input: string,
  { format, platform = 'browser', define = {}, minify = false }: BundleOptions,
): Promise<OutputChunk> {
  const bundle = await rolldown({
    input,
    platform,
    resolve: { mainFields: ['module', 'main'] },
    external: ['#engine'],
    transform: { define },
    plugins: [inlineDescriptions],
    logLevel: 'warn',
  });
  const { output } = await bundle.generate({ format, minify, comments: !minify, codeSplitting: false });
  for (const id of output[0].moduleIds) bundledModules.add(id);
  return output[0];
}

/** Returns the name and size of each built file in a folder, largest first. */
export async function runtimeSizes(folder: string): Promise<BuiltAsset[]> {
  const names = (await readdir(folder)).filter((name) => name !== 'assets.json');
  const assets = await Promise.all(
    names.map(async (name) => {
      const bytes = await readFile(join(folder, name));
      return {
        name,
        bytes: bytes.length,
        brotliBytes: brotliCompressSync(bytes).length,
        loaded: [FIRST_RUN, PARTS_BY_PROGRAM].includes(name) ? ('at first' as const) : ('on demand' as const),
      };
    }),
  );
  return assets.sort((a, b) => b.brotliBytes - a.brotliBytes);
}
