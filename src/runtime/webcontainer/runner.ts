/**
 * The process that fast-path.ts starts for all programs of a page: `node engine/runner.js`. Each program gets
 * a worker thread (thread.ts), so that an endless loop can't block the others. A spare thread starts early.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { lineFromNode, readToNode, type ToNode } from './lines.ts';
import type { FromThread } from './thread.ts';

/** How much of a program's direct writes to stdout and stderr is kept. */
const PRINTED_MAX = 2_000;
/** How long a thread gets to end. A WebContainer can't end one that's in an endless loop. */
const END_MS = 1_000;

const threads = new Map<number, Worker>();
/** Resolves when the threads that were killed are gone, and with them the ports that they listened on. */
let gone: Promise<unknown> = Promise.resolve();
/** Whether a killed thread failed to end. It may still hold its ports, so later runs get virtual ones. */
let isStuck = false;
let next: Worker | undefined = newThread();

// Raw mode turns off the terminal's echo and its limit on line length.
if (process.stdin.isTTY) process.stdin.setRawMode(true);
process.stdin.setEncoding('utf8').on('data', readToNode(receive));
process.stdout.write(lineFromNode({ type: 'ready' }));

function receive(message: ToNode): void {
  const { run } = message;
  if (message.type === 'run') start(message);
  else if (message.type === 'kill') gone = Promise.all([gone, end(run)]);
  else threads.get(run)?.postMessage(message);
}

async function end(run: number): Promise<void> {
  const thread = threads.get(run);
  if (!thread) return;
  await Promise.race([thread.terminate(), sleep(END_MS)]);
  if (!threads.delete(run)) return;
  isStuck = true;
  thread.removeAllListeners('message').removeAllListeners('exit');
  process.stdout.write(lineFromNode({ type: 'stuck' }));
  process.stdout.write(lineFromNode({ type: 'exited', run, exitCode: 1, printed: '' }));
}

function start(program: Extract<ToNode, { type: 'run' }>): void {
  const { run } = program;
  const thread = next ?? newThread();
  next = undefined;
  threads.set(run, thread);
  let printed = '';
  for (const stream of [thread.stdout, thread.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => {
      printed = `${printed}${text}`.slice(-PRINTED_MAX);
    });
  thread.on('message', ({ line, ended }: FromThread) => {
    process.stdout.write(line);
    if (ended) next ??= newThread();
  });
  thread.on('error', (error) => {
    printed += error instanceof Error ? error.message : String(error);
  });
  thread.on('exit', (exitCode) => {
    threads.delete(run);
    next ??= newThread();
    process.stdout.write(lineFromNode({ type: 'exited', run, exitCode, printed }));
  });
  void gone.then(() =>
    thread.postMessage({ ...program, isBeside: program.isBeside || isStuck } satisfies ToNode),
  );
}

function newThread(): Worker {
  return new Worker(new URL('./thread.js', import.meta.url), { stdout: true, stderr: true });
}
