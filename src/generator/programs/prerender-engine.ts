/**
 * Bundles the two scripts that run programs at build time: the engine, and the worker thread that hosts it.
 */
import { createHash } from 'node:crypto';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { type OutputChunk, type OutputOptions, rolldown } from 'rolldown';
import { nameEmitCalls } from '../bundles/emit-calls.ts';
import { inlineDescriptions } from '../bundles/inline-descriptions.ts';
import { fileChangeCount } from '../file-changes.ts';
import { readExportedTypeNames } from './engine-types.ts';
import { listLoadedModules } from './loaded-modules.ts';

export interface PrerenderEngine {
  /** The worker thread's code. */
  readonly thread: string;
  /** A script that evaluates to the exports of prerender-program.ts. */
  readonly engine: string;
  /** The names of the engine's types. */
  readonly types: readonly string[];
  /** A hash of the bundled code and the exported type names. Editing a comment doesn't change it. */
  readonly hash: string;
}

interface CachedBundle {
  readonly engine: PrerenderEngine;
  readonly files: readonly string[];
  /** The modification times of `files`, joined into one string. */
  readonly times: string;
  /** The file change count at which `times` was last verified. */
  seenAt: number | undefined;
}

const bundles = new Map<string, Promise<CachedBundle>>();

/** Bundles the engine, and caches the result until a source file changes. */
export async function loadPrerenderEngine(root: string): Promise<PrerenderEngine> {
  const cached = bundles.get(root);
  const bundled = await cached;
  if (bundled && isCurrent(bundled)) return bundled.engine;
  if (bundles.get(root) === cached) {
    const building = bundle(root);
    bundles.set(root, building);
    building.catch(() => bundles.delete(root));
  }
  return (await bundles.get(root))?.engine ?? loadPrerenderEngine(root);
}

function isCurrent(bundled: CachedBundle): boolean {
  const changes = fileChangeCount();
  if (changes !== undefined && changes === bundled.seenAt) return true;
  if (bundled.times !== readModificationTimes(bundled.files)) return false;
  bundled.seenAt = changes;
  return true;
}

async function bundle(root: string): Promise<CachedBundle> {
  const startedAt = Date.now();
  const [program, thread, types] = await Promise.all([
    bundleScript(root, 'prerender-program.ts', { format: 'iife', name: 'onePodProgram', keepNames: true }),
    bundleScript(root, 'prerender-thread.ts', { format: 'cjs' }),
    readExportedTypeNames(join(root, 'packages/simulator/src/index.ts')),
  ]);
  const scripts = { thread: thread.code, engine: `${program.code}\nonePodProgram;`, types };
  const hash = createHash('sha256').update(JSON.stringify(scripts)).digest('hex');
  const files = [...program.moduleIds, ...thread.moduleIds].filter((id) => id.startsWith(root));
  // If a file changed during bundling, store no times, so that the next call bundles again.
  const changed = files.some((file) => statSync(file).mtimeMs >= startedAt);
  return {
    engine: { ...scripts, hash },
    files,
    times: changed ? '' : readModificationTimes(files),
    seenAt: undefined,
  };
}

async function bundleScript(root: string, name: string, options: OutputOptions): Promise<OutputChunk> {
  const input = join(root, 'src/generator/programs', name);
  // Bundle the engine for the browser, because its dependencies' Node.js builds would call `require`.
  const platform = options.format === 'iife' ? 'browser' : 'node';
  const build = await rolldown({
    input,
    cwd: root,
    platform,
    logLevel: 'warn',
    plugins: [nameEmitCalls(root), inlineDescriptions, listLoadedModules(root)],
  });
  const { output } = await build.generate({ ...options, codeSplitting: false, comments: false });
  await build.close();
  return output[0];
}

const readModificationTimes = (files: readonly string[]): string =>
  files.map((file) => statSync(file, { throwIfNoEntry: false })?.mtimeMs).join();
