/** The worker side of a ProgramThread: runs the user's program, and then answers the server's calls. */
import { Console } from 'node:console';
import { parentPort, workerData } from 'node:worker_threads';
import { host } from '#engine';
import { describeError, mainModule, type ProgramRun, runProgram } from '../program.ts';
import { UserError } from '../user-error.ts';
import { runChapterFile, type ServedKind } from './chapter-file.ts';
import { log } from './log.ts';
import { STARTUP_REPLY_ID, type ThreadCall, type ThreadData } from './thread-messages.ts';

export interface Answerer<Input> {
  /** What `ProgramThread.start` resolves with. */
  readonly description: unknown;
  answer(input: Input): Promise<unknown>;
}

export async function answerCalls<Options extends { readonly file: string }, Input>(
  kind: ServedKind,
  prepare: (program: ProgramRun, options: Options) => Promise<Answerer<Input>>,
): Promise<void> {
  const { options, lastStarted } = workerData as ThreadData<Options>;
  // The server turns standard output into log entries.
  globalThis.console = new Console(process.stdout);
  await reply(STARTUP_REPLY_ID, async () => {
    const { description, answer } = await prepare(await runQuietly(options.file, kind), options);
    parentPort?.on('message', ({ id, input }: ThreadCall<Input>) => {
      lastStarted[0] = id;
      void reply(id, async () => input && answer(input));
    });
    return description;
  });
}

/**
 * Runs the program with the engine's output muted. A failure after the program has created a cluster is only
 * logged, because its hooks and plugins can still be served.
 */
async function runQuietly(file: string, kind: ServedKind): Promise<ProgramRun> {
  const { output, readerError } = host;
  const errors = new Map<string, unknown>();
  host.output = () => {};
  host.readerError = (name, error) => void errors.set(name, error);
  const asWritten = await runProgram(file);
  if (mainModule()?.source.trim() === '')
    throw new UserError(`${file} is empty. Save your code in it first.`);
  const program = (await runChapterFile(file, asWritten, kind)) ?? asWritten;
  Object.assign(host, { output, readerError });
  for (const [name, error] of errors)
    log('warn', 'your code failed in the simulated cluster', { name, error: describeError(error) });
  if (program.failure) {
    if (program.clusters.length === 0) throw program.failure;
    log('warn', 'the program failed after it created its simulated cluster', {
      error: program.failure.message,
    });
  }
  return program;
}

async function reply(id: number, work: () => Promise<unknown>): Promise<void> {
  try {
    parentPort?.postMessage({ id, output: await work() });
  } catch (error) {
    parentPort?.postMessage({ id, error: error instanceof UserError ? error.message : describeError(error) });
  }
}
