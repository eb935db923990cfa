/**
 * The process that fast-path.ts starts for all programs of a page: `node engine/runner.js`. Each program gets
 * a worker thread (thread.ts), so that an endless loop can't block the others. A spare thread starts early.
 */
import { Worker } from 'node:worker_threads';
import { KilledRuns } from './killed-runs.ts';
import { lineFromNode, readToNode, type ToNode } from './lines.ts';
import type { FromThread } from './thread.ts';

/** How much of a program's direct writes to stdout and stderr is kept. */
const PRINTED_MAX = 2_000;

const threads = new Map<number, Worker>();
const killed = new KilledRuns();
let next: Worker | undefined = newThread();

// Raw mode turns off the terminal's echo and its limit on line length.
if (process.stdin.isTTY) process.stdin.setRawMode(true);
process.stdin.setEncoding('utf8').on('data', readToNode(receive));
process.stdout.write(lineFromNode({ type: 'ready' }));

function receive(message: ToNode): void {
  const { run } = message;
  if (message.type === 'run') start(message);
  else if (message.type === 'kill') end(run);
  else threads.get(run)?.postMessage(message);
}

function end(run: number): void {
  const thread = threads.get(run);
  if (!thread) return;
  threads.delete(run);
  thread.removeAllListeners('message');
  void killed.track(thread.terminate(), () => {
    thread.removeAllListeners('exit');
    process.stdout.write(lineFromNode({ type: 'stuck' }));
    process.stdout.write(lineFromNode({ type: 'exited', run, exitCode: 1, printed: '' }));
  });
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
  void killed
    .waitForPorts()
    .then((areFree) =>
      thread.postMessage({ ...program, isBeside: program.isBeside || !areFree } satisfies ToNode),
    );
}

function newThread(): Worker {
  return new Worker(new URL('./thread.js', import.meta.url), { stdout: true, stderr: true });
}
