/**
 * The thread that runs programs. It starts early, loads the engine, and waits. It's a classic worker, because module
 * workers don't start in an opaque origin.
 */

import { type CellHost, startCellHost } from '../host/cell-host.ts';
import { forbidGlobals } from '../host/forbidden-globals.ts';
import type { Activity } from '../run/run-state.ts';
import { CELL_SCHEME, CHUNK_LOADER, type FrameToWorker, type WorkerToFrame } from './messages.ts';
import {
  createScriptLoader,
  type ImportModule,
  PROGRAM_PREFIX,
  type ScriptScope,
} from './scripts/load-script.ts';
import { type Snapshot, snapshot } from './snapshot.ts';

/**
 * The names of the engine's public exports, defined by the build. Only these are reset between programs. The
 * bundle's other exports are internal state, which programs can't import and which must survive.
 */
declare const ENGINE_EXPORTS: readonly string[];

const post: (message: WorkerToFrame) => void = self.postMessage.bind(self);
const loadsScripts = location.protocol === 'data:';
const importModule: ImportModule = loadsScripts
  ? createScriptLoader(self as unknown as ScriptScope, scriptUrl)
  : (url) => import(url);
/** Caches the engine's lazily loaded parts by name, because some are imported for every API request. */
const chunks = new Map<string, Promise<unknown>>();
const waiting = new Map<string, Waiting>();
let cellHost: CellHost | undefined;
let chunksLoading = 0;
let wanted = false;
let engine: typeof import('#engine');
/**
 * A snapshot of the globals and the engine's exports from before the first program, for resetting the worker.
 */
let globalsSnapshot: Snapshot | undefined;
let preparing: ReturnType<typeof setTimeout> | undefined;
let files: Record<string, string> = {};

interface Waiting {
  resolve(url: string): void;
  reject(error: Error): void;
}

/**
 * How many times the worker runs `kubectl run nginx` to warm up the JIT compiler. More runs gain little: it
 * would take about 30 to double the speed again.
 */
const WARM_UP_RUNS = 2;
/**
 * The delay before preparing a reset, because the page may ask for more of the trace right after a program
 * ends.
 */
const PREPARE_DELAY_MS = 20;
/** The real `setTimeout`, saved before `forbidGlobals` replaces it. */
const { setTimeout } = globalThis;

self.addEventListener('message', (event: MessageEvent<FrameToWorker>) => receive(event.data));
self.addEventListener('error', (event) => cellHost?.fail(event.error ?? event.message));
self.addEventListener('unhandledrejection', (event) => cellHost?.fail(event.reason));

function receive(message: FrameToWorker): void {
  switch (message.type) {
    case 'engine':
      loadEngine(message.url);
      return;
    case 'wanted':
      wanted = true;
      return;
    case 'run':
      if (message.reusesWorker) globalsSnapshot ??= snapshot(sharedObjects());
      post({ type: 'started' });
      files = message.files;
      cellHost = connect();
      engine.host.files = message.yaml;
      cellHost.run(async () => {
        const { url, past } = message;
        if (!past) return importModule(url);
        const { runPast } = (await importModule(past.script)) as typeof import('./past-run.ts');
        return runPast(engine, url, past, importModule);
      });
      return;
    case 'reset':
      clearTimeout(preparing);
      cellHost
        ?.release()
        .then((isIdle) => post({ type: 'reset', isClean: isIdle && globalsSnapshot?.restore() === true }));
      return;
    case 'command':
      cellHost?.command(message.id, message.request);
      return;
    case 'chunk':
      waiting.get(message.name)?.resolve(message.url);
      return;
    case 'no-chunk':
      waiting.get(message.name)?.reject(new Error(message.message));
      return;
    case 'ping':
      post({ type: 'pong', activity: activity() });
  }
}

/**
 * Reports what the program is doing. Waiting for a part of the engine counts as simulating, not as being
 * stuck.
 */
function activity(): Activity {
  const reported = cellHost?.activity() ?? 'waiting';
  return chunksLoading > 0 ? 'simulating' : reported;
}

async function loadEngine(url: string): Promise<void> {
  try {
    Object.assign(globalThis, { [CHUNK_LOADER]: loadChunk });
    engine = (await importModule(url)) as typeof engine;
    await warmUp(engine.Cluster);
    // Drop the warm-up's cluster, which would otherwise be part of the snapshot.
    engine.host.simulation = undefined;
    Error.stackTraceLimit = 50; // V8's ten frames may all be the engine's.
    forbidGlobals();
    Object.defineProperty(self, 'postMessage', { value: undefined });
    post({ type: 'ready' });
  } catch (error) {
    post({ type: 'broken', message: String(error) });
  }
}

function sharedObjects(): unknown[] {
  return [
    globalThis,
    performance,
    crypto,
    navigator,
    ...ENGINE_EXPORTS.map((name) => Reflect.get(engine, name)),
  ];
}

function connect(): CellHost {
  return startCellHost({
    host: engine.host,
    locate(script) {
      const file = script.startsWith(CELL_SCHEME) ? script.slice(CELL_SCHEME.length) : files[script];
      return file && loadsScripts ? { file, lines: 0, columns: PROGRAM_PREFIX.length } : file;
    },
    post(message) {
      post(
        message.type === 'trace' || message.type === 'answer'
          ? { type: 'trace', json: JSON.stringify(message) }
          : { type: 'message', message },
      );
      // Look for changed globals now. That takes milliseconds, which would otherwise delay the next run.
      if (message.type === 'ended' && message.exitCode === 0 && globalsSnapshot)
        preparing = setTimeout(globalsSnapshot.prepare, PREPARE_DELAY_MS);
    },
    now: () => performance.now(),
  });
}

/** Runs the headline command while the worker waits, because code is slow the first time that it runs. */
async function warmUp(Cluster: typeof import('#engine').Cluster): Promise<void> {
  try {
    for (let count = 0; count < WARM_UP_RUNS && !wanted; count++) {
      const cluster = new Cluster();
      await cluster.kubectl('run nginx --image nginx');
      await cluster.until({ pod: 'nginx', phase: 'Running' });
    }
  } catch {
    // Ignore the error. The reader's run will hit it too, and report it.
  }
}

function askFrame(type: 'need' | 'need-script', name: string): Promise<string> {
  return new Promise((resolve, reject) => {
    waiting.set(name, { resolve, reject });
    post({ type, name });
  });
}

async function scriptUrl(name: string): Promise<string> {
  const url = await askFrame('need-script', name);
  const file = files[name];
  if (file) files[url] = file;
  return url;
}

function loadChunk(name: string): Promise<unknown> {
  const cached = chunks.get(name);
  if (cached) return cached;
  const loading = askFrame('need', name).then(importModule);
  chunks.set(name, loading);
  chunksLoading++;
  // Don't cache a failure, so that the next import tries again.
  loading.catch(() => chunks.delete(name)).then(() => chunksLoading--);
  return loading;
}
