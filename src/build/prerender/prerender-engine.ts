/** What runs programs when the book is built, as two scripts: the engine, and the thread around it. */
import { createHash } from 'node:crypto';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { type OutputChunk, type OutputOptions, rolldown } from 'rolldown';
import { nameEmitCalls } from '../bundles/emit-calls.ts';
import { inlineDescriptions } from '../bundles/inline-descriptions.ts';
import { engineTypes } from './engine-types.ts';
import { fileChanges } from './file-changes.ts';
import { listLoadedModules } from './loaded-modules.ts';

export interface PrerenderEngine {
  /** The script of a thread, for Node. */
  readonly thread: string;
  /** An expression whose value has the exports of prerender-program.ts. */
  readonly engine: string;
  /** The names of the engine's types. */
  readonly types: readonly string[];
  /** Of the code. Comments and types don't count. */
  readonly hash: string;
}

interface Bundled {
  readonly engine: PrerenderEngine;
  readonly files: readonly string[];
  readonly times: string;
  /** When the times were last seen to be these. */
  seenAt: number | undefined;
}

const bundles = new Map<string, Promise<Bundled>>();

/** The same object until one of its files changes. */
export async function engineOf(root: string): Promise<PrerenderEngine> {
  const known = bundles.get(root);
  const bundled = await known;
  if (bundled && isCurrent(bundled)) return bundled.engine;
  if (bundles.get(root) === known) {
    const building = bundle(root);
    bundles.set(root, building);
    building.catch(() => bundles.delete(root));
  }
  return (await bundles.get(root))?.engine ?? engineOf(root);
}

function isCurrent(bundled: Bundled): boolean {
  const changes = fileChanges();
  if (changes !== undefined && changes === bundled.seenAt) return true;
  if (bundled.times !== timesOf(bundled.files)) return false;
  bundled.seenAt = changes;
  return true;
}

async function bundle(root: string): Promise<Bundled> {
  const startedAt = Date.now();
  const [program, thread, types] = await Promise.all([
    scriptOf(root, 'prerender-program.ts', { format: 'iife', name: 'onePodProgram', keepNames: true }),
    scriptOf(root, 'prerender-thread.ts', { format: 'cjs' }),
    engineTypes(join(root, 'src/engine/index.ts')),
  ]);
  const scripts = { thread: thread.code, engine: `${program.code}\nonePodProgram;`, types };
  const hash = createHash('sha256').update(JSON.stringify(scripts)).digest('hex');
  const files = [...program.moduleIds, ...thread.moduleIds].filter((id) => id.startsWith(root));
  // A file that changed while it was read is read again the next time.
  const changed = files.some((file) => statSync(file).mtimeMs >= startedAt);
  return { engine: { ...scripts, hash }, files, times: changed ? '' : timesOf(files), seenAt: undefined };
}

async function scriptOf(root: string, name: string, options: OutputOptions): Promise<OutputChunk> {
  const input = join(root, 'src/build/prerender', name);
  // The engine knows no platform, and its packages' builds for Node would call `require`.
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

const timesOf = (files: readonly string[]): string =>
  files.map((file) => statSync(file, { throwIfNoEntry: false })?.mtimeMs).join();
