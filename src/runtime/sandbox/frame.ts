/**
 * The script of the sandbox's frame: a document of an opaque origin that may load nothing but blobs of its own
 * (sandbox.ts gives it its policy). It links programs, keeps a worker with the engine loaded ready for the next one, and stands between workers and page, so that a flood ends here. Reader code never runs in this document:
 * a worker has no WebRTC and no DOM, and can be ended while it loops.
 */
import { chunkImports, relinkChunk } from '../built-files.ts';
import type { CellException } from '../errors/errors.ts';
import { type LinkedModule, originalPosition, relink, withOriginalPosition } from '../link/linked-module.ts';
import { linkWithoutTypes } from '../link/without-types.ts';
import { type CellError, type CommandRequest, exitCodes, type RunMessage } from '../protocol.ts';
import type { Activity } from '../run/run-state.ts';
import {
  CELL_SCHEME,
  CHUNK_LOADER,
  FORK_CLUSTERS,
  type FrameToPage,
  type FrameToWorker,
  type PageToFrame,
  type Past,
  type SentProgram,
  type WorkerToFrame,
} from './messages.ts';
import { syntaxErrorPlace } from './syntax-error-place.ts';

/** Put in when the frame is built. */
declare const WORKER_SCRIPT: string;

/** More than any program needs (the host in the worker stops at a thousand outputs), few enough to be drawn. */
const MESSAGES_MAX = 5_000;
/** A thread that is free answers within this time. */
const PING_MS = 400;
/** A worker keeps each program's module and its cluster, so it's replaced after this many programs. */
const PROGRAMS_PER_WORKER = 100;

interface ProgramWorker {
  worker: Worker;
  modules: LinkedModule[];
  messages: number;
  /** Files of the engine that its worker waits for. */
  loading: number;
  /** Whether its program has; the worker stays for the prompt. */
  ended: boolean;
  /** Its worker may run another program afterward (see `reusesWorker`). */
  isReusable: boolean;
  pong: (activity: Activity) => void;
  /** Set while a position is being looked for; what comes later waits, so that the order stays. */
  held: Promise<void> | undefined;
}

const runs = new Map<number, ProgramWorker>();
/** Runs whose worker is not there yet; one that is ended meanwhile is no longer in it. */
const starting = new Set<number>();
const chunkUrls = new Map<string, Promise<string>>();
const assets = new Map<string, { resolve(text: string): void; reject(error: Error): void }>();
const workerUrl = blobUrl(WORKER_SCRIPT);
/** Workers that have run a program and may run another, and how many each has run. */
const reusable: Worker[] = [];
const programCounts = new WeakMap<Worker, number>();
let spare: Promise<Worker> | undefined;
/** The spare one, until it is ready. */
let rehearsing: Worker | undefined;
let page: MessagePort;
let booted = false;

addEventListener('message', function connect(event: MessageEvent) {
  if (event.source !== parent || !event.ports[0]) return;
  removeEventListener('message', connect);
  page = event.ports[0];
  page.onmessage = ({ data }: MessageEvent<PageToFrame>) => receive(data);
  boot();
});
parent.postMessage('one-pod-frame', '*');

async function boot(): Promise<void> {
  try {
    await warm();
    booted = true;
    tell({ type: 'ready' });
  } catch (error) {
    tell({
      type: 'broken',
      message: messageOf(error),
    });
  }
}

function tell(message: FrameToPage): void {
  page.postMessage(message);
}

function receive(message: PageToFrame): void {
  switch (message.type) {
    case 'asset':
      assets.get(message.name)?.resolve(message.text);
      return;
    case 'no-asset':
      assets.get(message.name)?.reject(new Error(message.message));
      return;
    case 'run':
      startRun(message.run, message.program, message.past, message.reusesWorker);
      return;
    case 'command':
      command(message.run, message.id, message.request);
      return;
    case 'stop':
      stop(message.run);
      return;
    case 'end':
      end(message.run);
  }
}

/** The parser takes no part in a program that is as the book has it. */
async function link(program: SentProgram): Promise<LinkedModule[]> {
  return program.types ? linkWithoutTypes(program, program.types) : (await parser()).link(program);
}

async function parser(): Promise<typeof import('./parser.ts')> {
  try {
    return await import(await chunkUrl('parser.js'));
  } catch (error) {
    const cellError: CellError = { name: 'BrowserError', message: messageOf(error) };
    throw Object.assign(new Error(cellError.message), { cellError });
  }
}

async function startRun(
  id: number,
  program: SentProgram,
  { fork, rewound }: Past,
  reusesWorker: boolean,
): Promise<void> {
  starting.add(id);
  try {
    const modules = await link(program);
    const original = fork && (await link(fork.original));
    const warmed = (reusesWorker && reusable.pop()) || takeSpare();
    const engine = await chunkUrl('engine.js');
    const script = fork || rewound ? await chunkUrl('past.js') : undefined;
    const worker = await warmed;
    if (!starting.delete(id)) {
      worker.terminate();
      return;
    }
    const programs = (programCounts.get(worker) ?? 0) + 1;
    programCounts.set(worker, programs);
    const run: ProgramWorker = {
      worker,
      modules,
      messages: 0,
      loading: 0,
      ended: false,
      isReusable: reusesWorker && programs < PROGRAMS_PER_WORKER,
      pong: () => {},
      held: undefined,
    };
    runs.set(id, run);
    worker.onmessage = ({ data }: MessageEvent<WorkerToFrame>) => fromWorker(id, run, data);
    if (!script) {
      send(worker, { type: 'run', ...programUrls(modules, engine), past: undefined });
      return;
    }
    const own = (name: string) =>
      blobUrl(`export * from "${engine}";export const Cluster=${FORK_CLUSTERS}.${name}`);
    send(worker, {
      type: 'run',
      ...programUrls(modules, original ? own('edited') : engine),
      past: {
        script,
        ...(rewound && { rewound }),
        ...(fork &&
          original && {
            fork: {
              ...fork,
              reference: programUrls(original, engine).url,
              original: programUrls(original, own('original')).url,
            },
          }),
      },
    });
  } catch (thrown) {
    if (!starting.delete(id)) return;
    // Only the parser's bundle has the class.
    const cellError = (thrown as Partial<CellException>).cellError;
    if (!cellError && !booted) return; // `broken` tells it, for all runs.
    const error = cellError ?? { name: 'BrowserError', message: messageOf(thrown) };
    tellRun(id, { type: 'output', output: { kind: 'error', error } });
    tellRun(id, { type: 'ended', exitCode: exitCodes.failed });
  }
}

/** Blobs for all modules, each with the URLs of those before it; the entry is the last. */
function programUrls(modules: readonly LinkedModule[], engine: string) {
  const urls = new Map([['#engine', engine]]);
  const files: Record<string, string> = {};
  let url = '';
  for (const module of modules) {
    const js = relink(module, (target) => urls.get(target));
    url = blobUrl(`${js}\n//# sourceURL=${CELL_SCHEME}${module.file}`);
    urls.set(module.file, url);
    files[url] = module.file;
  }
  return { url, files };
}

function fromWorker(id: number, run: ProgramWorker, message: WorkerToFrame): void {
  if (!runs.has(id)) return;
  if (++run.messages > MESSAGES_MAX) {
    end(id);
    tell({ type: 'flooded', run: id });
    return;
  }
  switch (message.type) {
    case 'started':
      tell({ type: 'started', run: id });
      return;
    case 'message':
      pass(run, () => passNow(id, run, message.message));
      return;
    case 'trace':
      pass(run, () => tell({ type: 'trace', run: id, json: message.json }));
      return;
    case 'need':
      sendRunChunk(id, run, message.name);
      return;
    case 'pong':
      run.pong(message.activity);
  }
}

function pass(run: ProgramWorker, passOn: () => void): void {
  if (run.held) run.held = run.held.then(passOn);
  else passOn();
}

function passNow(id: number, run: ProgramWorker, message: RunMessage): void {
  if (message.type === 'output' && message.output.kind === 'error' && lacksPlace(message.output.error)) {
    const { error } = message.output;
    run.held = placeOf(run.modules, error).then((placed) => {
      tellRun(id, { type: 'output', output: { kind: 'error', error: placed } });
    });
    return;
  }
  tellRun(id, withOriginalPosition(message, run.modules));
  if (message.type !== 'ended') return;
  run.ended = true;
  warmWhenIdle();
}

/** Browsers say only what is wrong when a module that is imported has a syntax error that the stripper let pass. */
function lacksPlace(error: CellError): boolean {
  return error.name === 'SyntaxError' && error.line === undefined;
}

async function placeOf(modules: readonly LinkedModule[], error: CellError): Promise<CellError> {
  const { neverCalled } = await parser();
  for (const module of modules) {
    const place = await syntaxErrorPlace(neverCalled(module.js), blobUrl);
    if (place) return originalPosition({ ...error, file: module.file, ...place }, modules);
  }
  return error;
}

function tellRun(run: number, message: RunMessage): void {
  tell({ type: 'message', run, message });
}

function command(id: number, command: number, request: CommandRequest): void {
  const run = runs.get(id);
  if (!run) return;
  run.messages = 0;
  // A command may still be going on when the run is ended.
  if (request.kind !== 'trace') run.isReusable = false;
  send(run.worker, { type: 'command', id: command, request });
}

async function stop(id: number): Promise<void> {
  const run = runs.get(id);
  // A reusable worker is free at once, so that the run that replaces this one finds it.
  if (!run || (run.ended && run.isReusable)) {
    end(id);
    tell({ type: 'stopped', run: id, activity: 'waiting' });
    return;
  }
  const activity = await new Promise<Activity>((resolve) => {
    run.pong = resolve;
    setTimeout(() => resolve('looping'), PING_MS);
    send(run.worker, { type: 'ping' });
  });
  end(id);
  warmWhenIdle();
  tell({ type: 'stopped', run: id, activity });
}

function end(id: number): void {
  starting.delete(id);
  const run = runs.get(id);
  if (run?.ended && run.isReusable) reusable.push(run.worker);
  else run?.worker.terminate();
  runs.delete(id);
}

/** Starting a worker takes a core for a while: not while a program runs. */
function warmWhenIdle(): void {
  setTimeout(() => {
    if (starting.size === 0 && [...runs.values()].every(({ ended }) => ended)) warm();
  });
}

function takeSpare(): Promise<Worker> {
  const worker = warm();
  if (rehearsing) send(rehearsing, { type: 'wanted' });
  spare = undefined;
  return worker;
}

/** The worker for the next run, with the engine loaded; a start that failed is tried again when asked again. */
function warm(): Promise<Worker> {
  if (spare) return spare;
  const starting = startWorker();
  spare = starting;
  starting.catch(() => {
    if (spare === starting) spare = undefined;
  });
  return starting;
}

async function startWorker(): Promise<Worker> {
  const worker = new Worker(workerUrl); // It starts while the engine is still on its way.
  rehearsing = worker;
  // A policy that forbids it is told at once, while the engine is still on its way.
  const refused = new Promise<never>((_, reject) => {
    worker.onerror = ({ message }) =>
      reject(new Error(`Couldn’t start the program: ${message ?? 'the browser refuses to start a worker'}`));
  });
  try {
    const url = await Promise.race([chunkUrl('engine.js'), refused]);
    const loaded = new Promise<void>((resolve, reject) => {
      worker.onmessage = ({ data }: MessageEvent<WorkerToFrame>) => {
        if (data.type === 'ready') resolve();
        else if (data.type === 'broken') reject(new Error(`Couldn’t load the engine: ${data.message}`));
        else if (data.type === 'need') sendChunk(worker, data.name);
      };
      send(worker, { type: 'engine', url });
    });
    await Promise.race([loaded, refused]);
    worker.onerror = null;
    return worker;
  } catch (error) {
    worker.terminate();
    throw error;
  } finally {
    if (rehearsing === worker) rehearsing = undefined;
  }
}

function send(worker: Worker, message: FrameToWorker): void {
  worker.postMessage(message);
}

async function sendRunChunk(id: number, run: ProgramWorker, name: string): Promise<void> {
  if (run.loading++ === 0) tell({ type: 'loading', run: id });
  await sendChunk(run.worker, name);
  if (--run.loading === 0) tell({ type: 'loaded', run: id });
}

async function sendChunk(worker: Worker, name: string): Promise<void> {
  try {
    send(worker, { type: 'chunk', name, url: await chunkUrl(name) });
  } catch (error) {
    send(worker, {
      type: 'no-chunk',
      name,
      message: messageOf(error),
    });
  }
}

/** The blob of a built file of the engine, after those that it imports; a failed one is asked for again. */
function chunkUrl(name: string): Promise<string> {
  const known = chunkUrls.get(name);
  if (known) return known;
  const url = loadChunk(name).catch((error: unknown) => {
    chunkUrls.delete(name);
    throw error;
  });
  chunkUrls.set(name, url);
  return url;
}

async function loadChunk(name: string): Promise<string> {
  const text = await new Promise<string>((resolve, reject) => {
    assets.set(name, { resolve, reject });
    tell({ type: 'need', name });
  });
  const names = chunkImports(text);
  const urls = new Map(
    await Promise.all(names.map(async (other) => [other, await chunkUrl(other)] as const)),
  );
  return blobUrl(relinkChunk(text, CHUNK_LOADER, (other) => urls.get(other) ?? other));
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

function blobUrl(js: string): string {
  return URL.createObjectURL(new Blob([js], { type: 'text/javascript' }));
}
