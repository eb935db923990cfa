/**
 * Runs a cell when the book is built, so that the page shows its output without a script. The result is kept under
 * .cache/ until the cell, the engine or the host changes. A cell that fails breaks the build with its file and line.
 */

import { createHash } from 'node:crypto';
import { mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import { dirname, join, relative, resolve } from 'node:path';
import type { TraceEvent, UntracedWrite } from '#engine';
import { programOfText } from '../../runtime/card-text.ts';
import { errorText } from '../../runtime/errors/errors.ts';
import { needsNode } from '../../runtime/needs-node.ts';
import { exitCodes, type Output, type Program } from '../../runtime/protocol.ts';
import { relativeImports } from '../../runtime/scan-code.ts';
import { readCardText } from '../book/card-files.ts';
import { readText } from '../book/read-text.ts';
import { driverOf, isSmallPart } from '../book/small.ts';
import { engineOf, type PrerenderEngine } from './prerender-engine.ts';
import { runInNode } from './prerender-node.ts';
import { runInThread, type ThreadRun } from './prerender-threads.ts';

/** More than a reader's run may take: a machine that builds may have other work, and a build must not fail for it. */
const TIMEOUT_MS = 30_000;

export interface Prerendered {
  outputs: Output[];
  /** Every event of the cell's last Cluster. */
  trace: TraceEvent[];
  /** What etcd was given without an event. */
  untraced: UntracedWrite[];
  /** The engine's modules that the run loaded on demand, such as `src/engine/kubectl/delete.ts`. */
  modules: string[];
}

export interface PrerenderOptions {
  /** The project's root, where '#engine' and .cache/ are; the working directory by default. */
  root?: string;
  timeoutMs?: number;
  /** A card's text to run in the place of the book's. */
  text?: string | undefined;
  /** A whole program to run in the place of the file's. */
  program?: Program | undefined;
  /** A part of the error that the cell shows on purpose, such as that of a hook that breaks. Another breaks the build. */
  breaks?: string | undefined;
}

/** `file` is a path from the root, e.g. 'content/cells/score/first.ts'. */
export async function prerender(
  file: string,
  { root = process.cwd(), timeoutMs = TIMEOUT_MS, breaks, text, program }: PrerenderOptions = {},
): Promise<Prerendered> {
  const result = await runAtBuild(file, { root, timeoutMs, text, program });
  const errors = result.outputs.flatMap((output) =>
    output.kind === 'error' ? [errorText({ ...output.error, file: output.error.file ?? file })] : [],
  );
  const unexpected = errors.find((text) => breaks === undefined || !text.includes(breaks));
  if (unexpected !== undefined) throw new Error(unexpected);
  if (breaks !== undefined && errors.length === 0) {
    throw new Error(`${file} was to show an error with the words "${breaks}", and shows none`);
  }
  return result;
}

/** The same, whatever errors the cell shows on its way; only one that ends it is thrown. */
export async function runAtBuild(
  file: string,
  {
    root = process.cwd(),
    timeoutMs = TIMEOUT_MS,
    text,
    program: given,
  }: Omit<PrerenderOptions, 'breaks'> = {},
): Promise<Prerendered> {
  const path = resolve(root, file);
  const program = given ?? (await programAt(root, path, text));
  const engine = await engineOf(root);
  const key = createHash('sha256')
    .update(process.version)
    .update(engine.hash)
    .update(JSON.stringify(program));
  const cached = join(root, '.cache/prerender', `${key.digest('hex').slice(0, 32)}.json`);
  const run = runs.get(cached) ?? readOrRun(cached, { root, program, engine, timeoutMs });
  runs.set(cached, run);
  run.catch(() => runs.delete(cached));
  return run;
}

/** By their file in the cache: a page asks for the headline run once for each moment that it shows. */
const runs = new Map<string, Promise<Prerendered>>();

interface BuildRun extends Pick<ThreadRun, 'program' | 'timeoutMs'> {
  readonly root: string;
  readonly engine: PrerenderEngine;
}

async function readOrRun(cached: string, run: BuildRun): Promise<Prerendered> {
  const known = await readFile(cached, 'utf8').catch(() => undefined);
  if (known !== undefined) return JSON.parse(known) as Prerendered;
  const result = await runProgram(run);
  await mkdir(dirname(cached), { recursive: true });
  // Two builds may write the same result at once: each writes its own file, and a rename is atomic.
  const written = `${cached}.${process.pid}`;
  await writeFile(written, JSON.stringify(result));
  await rename(written, cached);
  return result;
}

async function runProgram({ root, program, engine, timeoutMs }: BuildRun): Promise<Prerendered> {
  const result: Prerendered = { outputs: [], trace: [], untraced: [], modules: [] };
  let exitCode: number = exitCodes.failed;
  const run: ThreadRun = {
    program,
    timeoutMs,
    onMessage(message) {
      if (message.type === 'output') result.outputs.push(message.output);
      if (message.type === 'trace') {
        if (message.reset) result.trace.length = 0;
        result.trace.push(...message.events);
      }
      if (message.type === 'loaded') result.modules = message.modules;
      if (message.type === 'ended') exitCode = message.exitCode;
      if (message.type !== 'answer') return false;
      result.trace.push(...message.answer.events);
      result.untraced = message.answer.untraced ?? [];
      return true;
    },
  };
  const running = needsNode(program.files) ? runInNode(root, engine.types, run) : runInThread(engine, run);
  await running.catch((error: Error) => {
    throw new Error(`${program.entry} ${error.message}`, { cause: error });
  });
  if (exitCode !== exitCodes.ok) {
    const error = result.outputs.find((output) => output.kind === 'error')?.error;
    throw new Error(
      error ? errorText({ ...error, file: error.file ?? program.entry }) : `${program.entry} failed`,
    );
  }
  return result;
}

/** The program at an absolute path, with the files that it imports and its YAML files. */
export async function programAt(root: string, path: string, text = readCardText(path)): Promise<Program> {
  const pathOf = (file: string): string => relative(root, file).replaceAll('\\', '/');
  const entry = isSmallPart(pathOf(path)) ? driverOf(pathOf(path)) : pathOf(path);
  const texts = (await importedFiles(resolve(root, entry))).map((file) => [pathOf(file), readText(file)]);
  const own = programOfText(text, pathOf(path)).files;
  return { entry, files: { ...Object.fromEntries(texts), ...own } };
}

/** The cell and the files that it imports by a path, each once; absolute paths. */
async function importedFiles(path: string, found: string[] = []): Promise<string[]> {
  if (found.includes(path)) return found;
  found.push(path);
  for (const { path: specifier, isDynamic } of relativeImports(readText(path)))
    if (!isDynamic) await importedFiles(resolve(dirname(path), specifier), found);
  return found;
}
