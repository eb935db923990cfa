/**
 * Runs a program from the book in Node, in any folder. As in the book, it's an ES module whatever the nearest
 * package.json says, and `#engine` is the engine that runs the command. So is `one-pod`.
 */

import { once } from 'node:events';
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { type Cluster, type ClusterOptions, host } from '#engine';
import { fileText } from '../engine/api/encoding/file-text.ts';
import { filesNextTo } from '../engine/workstation/program-files.ts';
import { cellErrorFrom } from '../runtime/errors/errors.ts';
import { FROZEN_HINT, isFrozenWrite } from '../runtime/errors/frozen-write.ts';
import { readSource } from '../runtime/link/link.ts';
import { type LinkedModule, originalPosition } from '../runtime/link/linked-module.ts';
import { UserError } from './user-error.ts';

export interface ProgramRun {
  readonly exports: Readonly<Record<string, unknown>>;
  /** In the order the program created them. */
  readonly clusters: readonly Cluster[];
  /** What the program passed to each of them. */
  readonly options: readonly ClusterOptions[];
  /** Why the program didn't get to its end, with the file and line. */
  readonly failure?: UserError;
}

export interface ProgramFile {
  /** Relative to the current folder. */
  readonly file: string;
  readonly source: string;
}

/** Marks the URLs of the program's own files. */
const OWN = '?program';
const modules = new Map<string, LinkedModule>();

/** Runs a program to its end. Call it once in a process or thread. Throws a UserError if there's no such file. */
export async function runProgram(file: string): Promise<ProgramRun> {
  if (!statSync(file, { throwIfNoEntry: false })?.isFile()) throw new UserError(`There's no file ${file}.`);
  loadAsInTheBook();
  host.files = filesNextTo(realpathSync(file));
  const clusters: Cluster[] = [];
  const options: ClusterOptions[] = [];
  host.clusterCreated = (cluster, given = {}) => {
    clusters.push(cluster);
    options.push(given);
  };
  try {
    const running = import(`${pathToFileURL(realpathSync(file))}${OWN}`);
    return { exports: await Promise.race([running, nothingLeftToDo()]), clusters, options };
  } catch (cause) {
    return { exports: {}, clusters, options, failure: new UserError(describeError(cause), { cause }) };
  } finally {
    host.clusterCreated = () => {};
  }
}

async function nothingLeftToDo(): Promise<never> {
  await once(process, 'beforeExit');
  throw new Error('The program waits for a promise that never settles.');
}

/** An error from the program's code: `my-hook.ts:7:12: TypeError: …`. */
export function describeError(error: unknown): string {
  const found = originalPosition(
    cellErrorFrom(error, (url) => modules.get(url)?.file),
    [...modules.values()],
  );
  const { file, line, column, name, message, hint = isFrozenWrite(found) && FROZEN_HINT } = found;
  const place = [file, line, column].filter((part) => part !== undefined).join(':');
  return `${place && `${place}: `}${name}: ${message}${hint ? `\n${hint}` : ''}`;
}

/** The program's files that have been loaded, starting with the main one. */
export const programFiles = (): ProgramFile[] =>
  [...modules.values()].map(({ file, source }) => ({ file, source }));

function loadAsInTheBook(): void {
  const engine = import.meta.resolve('#engine');
  registerHooks({
    resolve(specifier, context, next) {
      if (!context.parentURL?.endsWith(OWN)) return next(specifier, context);
      if (specifier === '#engine' || specifier === 'one-pod') return { url: engine, shortCircuit: true };
      const resolved = next(specifier, context);
      return /^\..*\.m?[jt]s$/.test(specifier) ? { url: `${resolved.url}${OWN}` } : resolved;
    },
    load(url, context, next) {
      if (!url.endsWith(OWN)) return next(url, context);
      const path = fileURLToPath(url);
      const module = readSource(fileText(readFileSync(path)), relative('.', path));
      modules.set(url, module);
      return { format: 'module', source: module.js, shortCircuit: true };
    },
  });
}
