/**
 * Runs a cell at build time, so that its page can show the output without JavaScript. Results are cached in
 * .cache/ until the program, the engine or the Node.js version changes. A cell that fails breaks the build.
 */

import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { programOfText } from '../../runtime/card-text.ts';
import { errorText } from '../../runtime/errors/errors.ts';
import { needsNode } from '../../runtime/needs-node.ts';
import { exitCodes, type Program } from '../../runtime/protocol.ts';
import { readWithImports } from '../read-with-imports.ts';
import { readCardText } from './card-files.ts';
import { loadPrerenderEngine, type PrerenderEngine } from './prerender-engine.ts';
import { runInNode } from './prerender-node.ts';
import { runInThread, type ThreadRun } from './prerender-threads.ts';
import { readProgramFile } from './program-file.ts';
import { type Prerendered, readSavedRun, saveRun } from './saved-run.ts';
import { driverOf, isSmallPart } from './small.ts';

/** A program's time limit. It's longer than in the browser, so that a busy machine doesn't fail the build. */
const TIMEOUT_MS = 30_000;

export interface PrerenderOptions {
  /** The project's root, where '#engine' and .cache/ are; the working directory by default. */
  root?: string;
  timeoutMs?: number;
  /** The card text to run instead of the file's contents. */
  text?: string | undefined;
  /** A complete program to run instead of the file. */
  program?: Program | undefined;
  /** Whether the result should list the engine modules that the program loads. */
  listsModules?: boolean;
  /** Part of the message of an error that the cell is meant to show, such as from a failing hook. */
  breaks?: string | undefined;
}

/**
 * Runs a cell, and throws if it shows an unexpected error, or doesn't show the one in `breaks`. `file` is
 * absolute or relative to the root, such as `content/cells/steps/score.ts`.
 */
export async function prerender(
  file: string,
  { breaks, ...options }: PrerenderOptions = {},
): Promise<Prerendered> {
  const result = await runAtBuild(file, options);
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

/**
 * Runs a cell, or returns its cached result. Unlike `prerender`, it only throws for an error that ends the
 * program.
 */
export async function runAtBuild(
  file: string,
  {
    root = process.cwd(),
    timeoutMs = TIMEOUT_MS,
    text,
    program: customProgram,
    listsModules = false,
  }: Omit<PrerenderOptions, 'breaks'> = {},
): Promise<Prerendered> {
  const path = resolve(root, file);
  const program = customProgram ?? (await readProgramAt(root, path, text));
  const engine = await loadPrerenderEngine(root);
  const key = createHash('sha256')
    .update(process.version)
    .update(engine.hash)
    .update(JSON.stringify({ program, listsModules }));
  const cacheFile = join(root, '.cache/prerender', `${key.digest('hex').slice(0, 32)}.run.json`);
  const run = runs.get(cacheFile) ?? readOrRun(cacheFile, { root, program, listsModules, engine, timeoutMs });
  runs.set(cacheFile, run);
  run.catch(() => runs.delete(cacheFile));
  return run;
}

/** An in-memory cache of runs, keyed by cache file. Pages request the same run many times. */
const runs = new Map<string, Promise<Prerendered>>();

interface BuildRun extends Omit<ThreadRun, 'onMessage'> {
  readonly root: string;
  readonly engine: PrerenderEngine;
}

async function readOrRun(cacheFile: string, run: BuildRun): Promise<Prerendered> {
  if (!existsSync(cacheFile)) saveRun(cacheFile, await runProgram(run));
  return readSavedRun(cacheFile);
}

async function runProgram({ root, engine, ...request }: BuildRun): Promise<Prerendered> {
  const { program } = request;
  const result: Prerendered = { outputs: [], trace: [], untraced: [], modules: [] };
  let exitCode: number = exitCodes.failed;
  const run: ThreadRun = {
    ...request,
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

/** Reads the program at an absolute path, with the files that it imports and its YAML files. */
export async function readProgramAt(root: string, path: string, text = readCardText(path)): Promise<Program> {
  const pathOf = (file: string): string => relative(root, file).replaceAll('\\', '/');
  const entry = isSmallPart(pathOf(path)) ? driverOf(pathOf(path)) : pathOf(path);
  const read = (file: string): string => readProgramFile(resolve(root, file));
  const imported = readWithImports(entry, read, ({ isDynamic }) => !isDynamic);
  return { entry, files: { ...imported, ...programOfText(text, pathOf(path)).files } };
}
