/**
 * A thread in which prerender.ts runs programs, one after another. They share a realm that's reset in between,
 * because the engine is several times faster once V8 has optimized it.
 */
import { setImmediate } from 'node:timers/promises';
import { type Context, constants, createContext, Script, SourceTextModule, SyntheticModule } from 'node:vm';
import { parentPort, workerData } from 'node:worker_threads';
import { CellException } from '../../runtime/errors/errors.ts';
import { withReaderCodePlace } from '../../runtime/errors/reader-code-place.ts';
import { ENGINE } from '../../runtime/link/engine-import.ts';
import type { ExportedNames } from '../../runtime/link/exported-names.ts';
import { link } from '../../runtime/link/link.ts';
import { type LinkedModule, resolve, withOriginalPosition } from '../../runtime/link/linked-module.ts';
import { withSyntaxErrorPlace } from '../../runtime/link/syntax-error-in-node.ts';
import type { Program, RunMessage } from '../../runtime/protocol.ts';
import { LOADED_MODULES } from './loaded-modules.ts';
import type { PrerenderEngine } from './prerender-engine.ts';
import type { HostedProgram, startProgram } from './prerender-program.ts';

export interface ThreadRequest {
  readonly program: Program;
  /**
   * Whether to report the engine modules that the program loads. This is slower, because it needs a fresh
   * engine: a reused one has already loaded the modules of earlier programs.
   */
  readonly listsModules: boolean;
}

/**
 * A message from the thread: the program's output, the engine modules that it loaded, or that the thread is
 * idle again.
 */
export type ThreadMessage = RunMessage | { type: 'loaded'; modules: string[] } | { type: 'free' };

/** The Node.js globals that are copied into a program's VM context, so that it resembles a browser's worker. */
const sharedGlobals = [
  ...['AbortController', 'AbortSignal', 'Blob', 'Event', 'EventTarget', 'MessageChannel', 'TextDecoder'],
  ...['TextEncoder', 'URL', 'URLSearchParams', 'atob', 'btoa', 'crypto', 'performance', 'queueMicrotask'],
  ...['structuredClone', 'ReadableStream', 'Request', 'Response'],
  // The code that hosts the program needs these globals, and blocks them for the program itself.
  ...['fetch', 'setImmediate', 'setInterval', 'setTimeout', 'WebSocket', 'EventSource'],
] as const;

/** The URL prefix of a program's files in stack traces. */
const SCHEME = 'cell:///';

interface Realm {
  readonly global: Context;
  readonly engine: Record<string, unknown>;
  readonly startProgram: typeof startProgram;
}

const port = parentPort;
if (!port) throw new Error('prerender-thread.ts runs in a worker');
const { engine, types } = workerData as PrerenderEngine;
const script = new Script(engine, { filename: 'one-pod-engine.js' });
let running: HostedProgram | undefined;
let reusable: Realm | undefined;

// All programs share these globals, so freeze them to keep one program from affecting the next.
for (const name of sharedGlobals) {
  const value = (globalThis as Record<string, unknown>)[name];
  if (typeof value === 'function') Object.freeze(value.prototype);
  Object.freeze(value);
}
process.on('uncaughtException', (error) => running?.fail(error));
process.on('unhandledRejection', (reason) => running?.fail(reason));
port.on('message', run);

function createRealm(): Realm {
  const global = createContext(constants.DONT_CONTEXTIFY);
  for (const name of sharedGlobals) {
    const value = (globalThis as Record<string, unknown>)[name];
    if (value !== undefined)
      Object.defineProperty(global, name, { value, configurable: true, writable: true });
  }
  return { global, ...script.runInContext(global) };
}

async function run({ program, listsModules }: ThreadRequest): Promise<void> {
  // Unref the port, so that the thread exits if the program awaits a promise that can never settle.
  port?.unref();
  let modules: LinkedModule[] = [];
  let open = true;
  const realm = listsModules || !reusable ? createRealm() : reusable;
  const loaded: string[] = [];
  if (listsModules) realm.global[LOADED_MODULES] = loaded;
  const hosted = realm.startProgram(program, {
    locate: (url) => (url.startsWith(SCHEME) ? url.slice(SCHEME.length) : undefined),
    post(message) {
      if (!open) return;
      if (message.type === 'ended')
        port?.postMessage({ type: 'loaded', modules: loaded } satisfies ThreadMessage);
      const located = withSyntaxErrorPlace(withOriginalPosition(message, modules), modules);
      port?.postMessage(withReaderCodePlace(located, program));
    },
    now: () => performance.now(),
  });
  running = hosted;
  await hosted.run(async () => {
    try {
      modules = link(program, {
        engine: { values: Object.keys(realm.engine), types } satisfies ExportedNames,
      });
    } catch (error) {
      throw error instanceof CellException ? hosted.exception(error.cellError) : error;
    }
    await evaluate(modules, program.entry, realm.engine, realm.global);
  });
  open = false;
  // Let the program's pending microtasks finish before the next program starts.
  await setImmediate();
  const isReset = await hosted.reset();
  // Don't replace the shared realm with a fresh one, in which V8 would have to optimize the engine again.
  if (!listsModules) reusable = isReset ? realm : undefined;
  running = undefined;
  port?.ref();
  port?.postMessage({ type: 'free' } satisfies ThreadMessage);
}

/** Evaluates the linked modules in `context`, starting from `entry`. */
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
  const modulesByName = new Map<string, SourceTextModule | SyntheticModule>([[ENGINE, engineModule]]);
  const resolveImport = (specifier: string, importer: string): SourceTextModule | SyntheticModule => {
    const module = modulesByName.get(resolve(specifier, importer));
    if (!module) throw new Error(`'${specifier}' isn't part of the program`);
    return module;
  };
  for (const { file, js } of modules) {
    const module = new SourceTextModule(js, {
      identifier: `${SCHEME}${file}`,
      context,
      async importModuleDynamically(specifier) {
        const target = resolveImport(specifier, file);
        if (target.status === 'unlinked') await target.link((name) => resolveImport(name, fileOf(target)));
        if (target.status === 'linked') await target.evaluate();
        return target;
      },
    });
    modulesByName.set(file, module);
  }
  const main = resolveImport(`./${entry}`, '');
  await main.link((specifier, importer) => resolveImport(specifier, fileOf(importer)));
  await main.evaluate();
}

const fileOf = ({ identifier }: { identifier: string }): string => identifier.slice(SCHEME.length);
