/** Keeps workers with the engine loaded, so that a run starts at once: one fresh spare, and those that can be reused. */
import type { SandboxFailure } from '../../failure.ts';
import type { FrameToWorker, WorkerToFrame } from '../messages.ts';
import { chunkUrl, codeFormat } from './chunks.ts';
import type { DownloadError } from './page.ts';

/** The bundle of worker.ts, which the build puts in. */
declare const WORKER_SCRIPT: string;

/** A worker is replaced after this many programs, because it never frees their modules and clusters. */
const PROGRAMS_PER_WORKER = 100;
/** How long a worker has to reset itself before it's terminated instead of reused. */
const RESET_MS = 500;

/**
 * The pool of used workers. Each promise resolves once its worker is reset, or to undefined if that failed.
 */
const reusable: Promise<Worker | undefined>[] = [];
const programCounts = new WeakMap<Worker, number>();
let spare: Promise<Worker> | undefined;
/** Tells the spare worker to stop warming up. */
let hurrySpare: (() => void) | undefined;

export async function acquireWorker(reusesWorker: boolean): Promise<Worker> {
  const used = reusesWorker && (await reusable.pop());
  if (used) return used;
  const worker = warmSpare();
  hurrySpare?.();
  spare = undefined;
  return worker;
}

export function releaseWorker(worker: Worker, isReusable: boolean): void {
  const programs = (programCounts.get(worker) ?? 0) + 1;
  programCounts.set(worker, programs);
  if (isReusable && programs < PROGRAMS_PER_WORKER) reusable.push(reset(worker));
  else worker.terminate();
}

async function reset(worker: Worker): Promise<Worker | undefined> {
  const isClean = await new Promise<boolean>((resolve) => {
    setTimeout(() => resolve(false), RESET_MS);
    worker.onmessage = ({ data }: MessageEvent<WorkerToFrame>) => {
      if (data.type === 'reset') resolve(data.isClean);
      // Nothing answers this request for a part of the engine, so the worker's next program could hang on it.
      else if (data.type === 'need') resolve(false);
    };
    postToWorker(worker, { type: 'reset' });
  });
  if (isClean) return worker;
  worker.terminate();
  return undefined;
}

/** Starts the worker for the next run, unless there is one. A failure is retried on the next call. */
export function warmSpare(): Promise<Worker> {
  if (spare) return spare;
  const starting = startWorker();
  spare = starting;
  starting.catch(() => {
    if (spare === starting) spare = undefined;
  });
  return starting;
}

async function startWorker(): Promise<Worker> {
  const wanted = new Promise<void>((resolve) => {
    hurrySpare = resolve;
  });
  const engine = chunkUrl('engine.js');
  const worker = (await codeFormat()).startWorker(WORKER_SCRIPT);
  wanted.then(() => postToWorker(worker, { type: 'wanted' }));
  try {
    await new Promise<void>((resolve, reject) => {
      const fail = (failure: SandboxFailure): void => reject({ failure });
      worker.onerror = ({ message }) =>
        fail(message ? { reason: 'unexpected', detail: message } : { reason: 'worker-refused' });
      worker.onmessage = ({ data }: MessageEvent<WorkerToFrame>) => {
        if (data.type === 'ready') resolve();
        else if (data.type === 'broken') fail({ reason: 'unexpected', detail: data.message });
        else if (data.type === 'need') sendChunk(worker, data.name);
      };
      engine.then((url) => postToWorker(worker, { type: 'engine', url }), reject);
    });
    worker.onerror = null;
    return worker;
  } catch (error) {
    worker.terminate();
    throw error;
  }
}

export function postToWorker(worker: Worker, message: FrameToWorker): void {
  worker.postMessage(message);
}

/** Answers a worker's request for a part of the engine. Returns the failure, if it couldn't be loaded. */
export async function sendChunk(worker: Worker, name: string): Promise<SandboxFailure | undefined> {
  try {
    postToWorker(worker, { type: 'chunk', name, url: await chunkUrl(name) });
    return undefined;
  } catch (error) {
    const { message, failure } = error as DownloadError;
    postToWorker(worker, { type: 'no-chunk', name, message });
    return failure;
  }
}
