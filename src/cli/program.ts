/**
 * Runs a program from the book in Node, in any folder. It's always loaded as an ES module, whatever the
 * nearest package.json says. Imports of `#engine` and `one-pod` resolve to this CLI's engine.
 */

import { once } from 'node:events';
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { fileText } from '@one-pod/simulator/api/encoding/file-text.ts';
import { filesNextTo } from '@one-pod/simulator/internal/workstation/program-files.ts';
import { type Cluster, type ClusterOptions, host } from '#engine';
import { cellErrorFrom, type ShiftedFile } from '../runtime/errors/errors.ts';
import { FROZEN_HINT, isFrozenWrite } from '../runtime/errors/frozen-write.ts';
import { normalizeLineEndings } from '../runtime/line-endings.ts';
import { ENGINE_IMPORTS } from '../runtime/link/engine-import.ts';
import { readSource } from '../runtime/link/link.ts';
import { type LinkedModule, originalPosition } from '../runtime/link/linked-module.ts';
import { UserError } from './user-error.ts';

export interface ProgramRun {
  readonly exports: Readonly<Record<string, unknown>>;
  /** The clusters that the program created, in order. */
  readonly clusters: readonly Cluster[];
  /** The constructor options of each cluster in `clusters`. */
  readonly options: readonly ClusterOptions[];
  /** Whether the main file ran in a wrapper, as a chapter's file does. */
  readonly isWrapped?: boolean;
  /** The error that stopped the program, with its file and line. */
  readonly failure?: UserError;
}

export interface ProgramFile {
  /** The path, relative to the current folder. */
  readonly file: string;
  readonly source: string;
}

/** Marks the URLs of the program's own files. */
const PROGRAM_URL_SUFFIX = '?program';
const modules = new Map<string, LinkedModule & { readonly wrapped?: WrappedCode }>();

/** A file's text with other code above and below it. */
interface WrappedCode {
  readonly code: string;
  readonly linesAbove: number;
}

/**
 * Runs a program to its end. Throws a UserError if there's no such file. Call it once in a process or thread,
 * and at most once more with `wrapped`, which then runs in place of the main file.
 */
export async function runProgram(file: string, wrapped?: WrappedCode): Promise<ProgramRun> {
  if (!statSync(file, { throwIfNoEntry: false })?.isFile()) throw new UserError(`There's no file ${file}.`);
  // Node.js caches a module by its URL, so the second run needs another one.
  const url = `${pathToFileURL(realpathSync(file))}${wrapped ? '?wrapped' : ''}${PROGRAM_URL_SUFFIX}`;
  const main = mainModule();
  modules.clear();
  if (main && wrapped) modules.set(url, { ...main, wrapped });
  else registerModuleHooks();
  host.files = filesNextTo(realpathSync(file));
  const clusters: Cluster[] = [];
  const options: ClusterOptions[] = [];
  host.clusterCreated = (cluster, clusterOptions = {}) => {
    clusters.push(cluster);
    options.push(clusterOptions);
  };
  try {
    const running = import(url);
    const exports = await Promise.race([running, rejectWhenEventLoopEmpties()]);
    return { exports, clusters, options, isWrapped: wrapped !== undefined };
  } catch (cause) {
    return { exports: {}, clusters, options, failure: new UserError(describeError(cause), { cause }) };
  } finally {
    host.clusterCreated = () => {};
  }
}

async function rejectWhenEventLoopEmpties(): Promise<never> {
  await once(process, 'beforeExit');
  throw new Error('The program waits for a promise that never settles.');
}

/** Formats an error from the program's code with its source position: `my-hook.ts:7:12: TypeError: …`. */
export function describeError(error: unknown): string {
  const cellError = originalPosition(cellErrorFrom(error, locateFile), [...modules.values()]);
  const { file, line, column, name, message, hint = isFrozenWrite(cellError) && FROZEN_HINT } = cellError;
  const place = [file, line, column].filter((part) => part !== undefined).join(':');
  return `${place && `${place}: `}${name}: ${message}${hint ? `\n${hint}` : ''}`;
}

/** Skips a wrapper's lines, so that an error names the reader's line that called the wrapper's code. */
function locateFile(url: string, line: number): string | ShiftedFile | undefined {
  const module = modules.get(url);
  if (!module?.wrapped) return module?.file;
  const lines = module.wrapped.linesAbove;
  if (line <= lines || line > lines + module.source.split('\n').length) return undefined;
  return { file: module.file, lines, columns: 0 };
}

/** The program's main file as the reader wrote it, or undefined if it has a syntax error. */
export const mainModule = (): LinkedModule | undefined => modules.values().next().value;

/** The program's files that have been loaded, starting with the main one. */
export const programFiles = (): ProgramFile[] =>
  [...modules.values()].map(({ file, source }) => ({ file, source }));

function registerModuleHooks(): void {
  const engine = import.meta.resolve('#engine');
  registerHooks({
    resolve(specifier, context, next) {
      if (!context.parentURL?.endsWith(PROGRAM_URL_SUFFIX)) return next(specifier, context);
      if (ENGINE_IMPORTS.includes(specifier)) return { url: engine, shortCircuit: true };
      const resolved = next(specifier, context);
      return /^\..*\.m?[jt]s$/.test(specifier) ? { url: `${resolved.url}${PROGRAM_URL_SUFFIX}` } : resolved;
    },
    load(url, context, next) {
      if (!url.endsWith(PROGRAM_URL_SUFFIX)) return next(url, context);
      const path = fileURLToPath(url);
      const wrapped = modules.get(url)?.wrapped;
      // A wrapper is TypeScript, even around a .js file.
      const module = wrapped
        ? readSource(wrapped.code, 'wrapper.ts')
        : readSource(
            normalizeLineEndings(fileText(readFileSync(path), relative('.', path))),
            relative('.', path),
          );
      if (!wrapped) modules.set(url, module);
      return { format: 'module', source: module.js, shortCircuit: true };
    },
  });
}
