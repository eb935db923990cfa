/**
 * A thread in which prerender.ts runs programs, one after another. The engine is compiled once; each program gets a realm
 * of its own with a fresh engine and fresh globals, so a program can't see what another one did.
 */
import { posix } from 'node:path';
import { type Context, constants, createContext, Script, SourceTextModule, SyntheticModule } from 'node:vm';
import { parentPort, workerData } from 'node:worker_threads';
import { CellException } from '../../runtime/errors/errors.ts';
import { withReaderCodePlace } from '../../runtime/errors/reader-code-place.ts';
import { type EngineNames, link } from '../../runtime/link/link.ts';
import { type LinkedModule, withOriginalPosition } from '../../runtime/link/linked-module.ts';
import { withSyntaxErrorPlace } from '../../runtime/link/syntax-error-in-node.ts';
import type { Program, RunMessage } from '../../runtime/protocol.ts';
import { LOADED_MODULES } from './loaded-modules.ts';
import type { PrerenderEngine } from './prerender-engine.ts';
import type { ProgramRealm, startProgram } from './prerender-program.ts';

/** From the thread: what the program does, the engine's modules that it loaded, and that the thread is free again. */
export type ThreadMessage = RunMessage | { type: 'loaded'; modules: string[] } | { type: 'free' };

/** What a program may use besides the language: a browser's worker has these too. */
const platform = [
  ...['AbortController', 'AbortSignal', 'Blob', 'Event', 'EventTarget', 'MessageChannel', 'TextDecoder'],
  ...['TextEncoder', 'URL', 'URLSearchParams', 'atob', 'btoa', 'crypto', 'performance', 'queueMicrotask'],
  ...['structuredClone', 'ReadableStream', 'Request', 'Response'],
  // Needed by the host that runs the program, which then forbids them.
  ...['fetch', 'setImmediate', 'setInterval', 'setTimeout', 'WebSocket', 'EventSource'],
] as const;

const ENGINE = '#engine';
/** What V8 calls a program's files in a stack. */
const SCHEME = 'cell:///';

interface Bundle {
  readonly engine: Record<string, unknown>;
  readonly startProgram: typeof startProgram;
}

const port = parentPort;
if (!port) throw new Error('prerender-thread.ts runs in a worker');
const { engine, types } = workerData as PrerenderEngine;
const script = new Script(engine, { filename: 'one-pod-engine.js' });
let running: ProgramRealm | undefined;

// Every program finds these as they are, whatever the one before it tried.
for (const name of platform) {
  const value = (globalThis as Record<string, unknown>)[name];
  if (typeof value === 'function') Object.freeze(value.prototype);
  Object.freeze(value);
}
process.on('uncaughtException', (error) => running?.fail(error));
process.on('unhandledRejection', (reason) => running?.fail(reason));
port.on('message', run);

async function run(program: Program): Promise<void> {
  // A program that waits for nothing leaves the thread without work, and so ends it.
  port?.unref();
  let modules: LinkedModule[] = [];
  let open = true;
  const global = createContext(constants.DONT_CONTEXTIFY);
  for (const name of platform) {
    const value = (globalThis as Record<string, unknown>)[name];
    if (value !== undefined)
      Object.defineProperty(global, name, { value, configurable: true, writable: true });
  }
  const bundle = script.runInContext(global) as Bundle;
  const loaded: string[] = [];
  Object.defineProperty(global, LOADED_MODULES, { value: loaded });
  const realm = bundle.startProgram(program, {
    locate: (url) => (url.startsWith(SCHEME) ? url.slice(SCHEME.length) : undefined),
    post(message) {
      if (!open) return;
      if (message.type === 'ended')
        port?.postMessage({ type: 'loaded', modules: loaded } satisfies ThreadMessage);
      const placed = withSyntaxErrorPlace(withOriginalPosition(message, modules), modules);
      port?.postMessage(withReaderCodePlace(placed, program));
    },
    now: () => performance.now(),
  });
  running = realm;
  await realm.run(async () => {
    try {
      modules = link(program, {
        engine: { values: Object.keys(bundle.engine), types } satisfies EngineNames,
      });
    } catch (error) {
      throw error instanceof CellException ? realm.exception(error.cellError) : error;
    }
    await evaluate(modules, program.entry, bundle.engine, global);
  });
  open = false;
  realm.close();
  // After whatever the program still had to do at once.
  setImmediate(() => {
    running = undefined;
    port?.ref();
    port?.postMessage({ type: 'free' } satisfies ThreadMessage);
  });
}

/** Evaluates the linked modules in the realm of `global`. */
async function evaluate(
  modules: readonly LinkedModule[],
  entry: string,
  engine: object,
  context: Context,
): Promise<void> {
  const names = Object.keys(engine);
  const engineModule = new SyntheticModule(
    names,
    () => {
      for (const name of names) engineModule.setExport(name, Reflect.get(engine, name));
    },
    { identifier: ENGINE, context },
  );
  const known = new Map<string, SourceTextModule | SyntheticModule>([[ENGINE, engineModule]]);
  const imported = (specifier: string, importer: string): SourceTextModule | SyntheticModule => {
    const target = specifier.startsWith('.') ? posix.join(posix.dirname(importer), specifier) : specifier;
    const module = known.get(target);
    if (!module) throw new Error(`'${specifier}' isn't part of the program`);
    return module;
  };
  for (const { file, js } of modules) {
    const module = new SourceTextModule(js, {
      identifier: `${SCHEME}${file}`,
      context,
      async importModuleDynamically(specifier) {
        const target = imported(specifier, file);
        if (target.status === 'unlinked') await target.link((name) => imported(name, fileOf(target)));
        if (target.status === 'linked') await target.evaluate();
        return target;
      },
    });
    known.set(file, module);
  }
  const main = imported(`./${posix.basename(entry)}`, entry);
  await main.link((specifier, importer) => imported(specifier, fileOf(importer)));
  await main.evaluate();
}

const fileOf = ({ identifier }: { identifier: string }): string => identifier.slice(SCHEME.length);
