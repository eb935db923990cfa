/** Starts and ends runs, and relays their messages between worker and page, so that a flood never reaches the page. */
import { yamlFilesOf } from '../../card-text.ts';
import type { CellException } from '../../errors/errors.ts';
import { failureOf, type SandboxFailure } from '../../failure.ts';
import { type LinkedModule, withOriginalPosition } from '../../link/linked-module.ts';
import { type CellError, CHECKPOINTS_MAX, exitCodes, type RunMessage } from '../../protocol.ts';
import type { Activity } from '../../run/run-state.ts';
import type { PageToFrame, WorkerToFrame } from '../messages.ts';
import { codeFormat, loadParser } from './chunks.ts';
import { postToPage } from './page.ts';
import { createProgramUrls, linkProgram } from './program.ts';
import { acquireWorker, postToWorker, releaseWorker, sendChunk, warmSpare } from './workers.ts';

/**
 * A run that posts more messages than this is stopped. No normal program does, because the worker limits
 * output.
 */
const MESSAGES_MAX = 5_000;
/** How long a worker has to answer a ping before it counts as stuck in a loop. */
const PING_MS = 400;
/**
 * How long to delay starting a spare worker after a run from typing or a control. The page is busy drawing
 * then, and the next change often follows.
 */
const NEXT_CHANGE_MS = 300;

interface WorkerRun {
  readonly id: number;
  readonly worker: Worker;
  readonly modules: readonly LinkedModule[];
  /** How many messages the program, or the last command, has sent. */
  messages: number;
  checkpoints: number;
  /** How many parts of the engine the worker is waiting for. */
  loading: number;
  /** Why a part of the engine is missing. If the program then fails, this is the real cause. */
  failure?: SandboxFailure;
  /** Whether the program has ended. The worker then stays alive for the terminal. */
  hasEnded?: boolean;
  /** See `RunOptions.reusesWorker`. */
  isReusable: boolean;
  pong?: (activity: Activity) => void;
  /** Pending while the frame locates a syntax error. Later messages wait for it, to stay in order. */
  held?: Promise<void>;
}

const runs = new Map<number, WorkerRun>();
/** The runs that are waiting for a worker. */
const starting = new Set<number>();
let spareTimer: ReturnType<typeof setTimeout> | undefined;

export async function startRun(request: PageToFrame & { type: 'run' }): Promise<void> {
  const { run: id, program, past, reusesWorker } = request;
  starting.add(id);
  try {
    const modules = await linkProgram(program);
    const urls = await createProgramUrls(modules, past);
    if (!starting.has(id)) return;
    const worker = await acquireWorker(reusesWorker);
    if (!starting.delete(id)) return worker.terminate();
    const run: WorkerRun = {
      id,
      worker,
      modules,
      messages: 0,
      checkpoints: 0,
      loading: 0,
      isReusable: reusesWorker,
    };
    runs.set(id, run);
    worker.onmessage = ({ data }: MessageEvent<WorkerToFrame>) => receive(run, data);
    postToWorker(worker, { type: 'run', yaml: yamlFilesOf(program.files), ...urls, reusesWorker });
  } catch (thrown) {
    if (!starting.delete(id)) return;
    // Don't use `instanceof CellException`, because that class is only in the parser's bundle.
    const { cellError } = thrown as Partial<CellException>;
    if (!cellError) return postToPage({ type: 'failed', run: id, failure: failureOf(thrown) });
    postError(id, cellError);
    postRunMessage(id, { type: 'ended', exitCode: exitCodes.failed });
    // There's no worker, so nothing would answer a question or a command.
    postToPage({ type: 'stopped', run: id, activity: 'waiting' });
  }
}

function receive(run: WorkerRun, message: WorkerToFrame): void {
  const { id } = run;
  if (!runs.has(id)) return;
  if (++run.messages > MESSAGES_MAX) {
    endRun(id);
    postToPage({ type: 'flooded', run: id });
    return;
  }
  switch (message.type) {
    case 'started':
      postToPage({ type: 'started', run: id });
      return;
    case 'message':
      inOrder(run, () => relay(run, message.message));
      return;
    case 'trace':
      inOrder(run, () => postToPage({ type: 'trace', run: id, json: message.json }));
      return;
    case 'need':
      loadChunk(run, message.name);
      return;
    case 'pong':
      run.pong?.(message.activity);
  }
}

function inOrder(run: WorkerRun, send: () => void): void {
  if (run.held) run.held = run.held.then(send);
  else send();
}

function relay(run: WorkerRun, message: RunMessage): void {
  const { id, modules, failure } = run;
  const error = message.type === 'output' && message.output.kind === 'error' && message.output.error;
  if (error && failure && !run.hasEnded) {
    endRun(id);
    postToPage({ type: 'failed', run: id, failure });
  } else if (error && error.name === 'SyntaxError' && error.line === undefined) {
    run.held = loadParser()
      .then(async ({ placeSyntaxError }) => placeSyntaxError(error, modules, await codeFormat()))
      .catch(() => error)
      .then((placed) => postError(id, placed));
  } else {
    postRunMessage(id, withOriginalPosition(message, modules));
  }
  if (message.type === 'checkpoint' && ++run.checkpoints <= CHECKPOINTS_MAX) run.messages = 0;
  if (message.type !== 'ended') return;
  run.hasEnded = true;
  warmWhenIdle(run.isReusable ? NEXT_CHANGE_MS : 0);
}

function postRunMessage(run: number, message: RunMessage): void {
  postToPage({ type: 'message', run, message });
}

function postError(run: number, error: CellError): void {
  postRunMessage(run, { type: 'output', output: { kind: 'error', error } });
}

async function loadChunk(run: WorkerRun, name: string): Promise<void> {
  if (run.loading++ === 0) postToPage({ type: 'loading', run: run.id });
  const failure = await sendChunk(run.worker, name);
  if (failure) run.failure = failure;
  if (--run.loading === 0) postToPage({ type: 'loaded', run: run.id });
}

export function sendCommand(command: PageToFrame & { type: 'command' }): void {
  const run = runs.get(command.run);
  if (!run) return;
  run.messages = 0;
  // Don't reuse a worker that got a terminal command, because the command may outlast the run.
  if (command.request.kind !== 'trace') run.isReusable = false;
  postToWorker(run.worker, command);
}

/** Ends a run, and tells the page what it was doing. */
export async function stopRun(id: number, isTimedOut: boolean): Promise<void> {
  const run = runs.get(id);
  let activity: Activity = 'waiting';
  // Ask the worker what it's doing, unless it's reusable. That one is freed at once, so the next run can have
  // it.
  if (run && (isTimedOut || !canReuse(run))) {
    run.isReusable = false;
    activity = await new Promise<Activity>((resolve) => {
      run.pong = resolve;
      setTimeout(() => resolve('looping'), PING_MS);
      postToWorker(run.worker, { type: 'ping' });
    });
    warmWhenIdle();
  }
  endRun(id);
  postToPage({ type: 'stopped', run: id, activity });
}

export function endRun(id: number): void {
  starting.delete(id);
  const run = runs.get(id);
  if (run) releaseWorker(run.worker, canReuse(run));
  runs.delete(id);
}

/**
 * Whether the worker can run another program. An unfinished program can only be abandoned at a checkpoint.
 */
const canReuse = ({ isReusable, hasEnded, checkpoints, loading }: WorkerRun): boolean =>
  isReusable && loading === 0 && (hasEnded || checkpoints > 0);

/** Starts a spare worker after the delay, unless a program is running and would compete for the CPU. */
function warmWhenIdle(delayMs = 0): void {
  clearTimeout(spareTimer);
  spareTimer = setTimeout(() => {
    if (starting.size === 0 && [...runs.values()].every(({ hasEnded }) => hasEnded)) warmSpare();
  }, delayMs);
}
