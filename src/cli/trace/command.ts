/** `one-pod trace`: runs a program, and prints the events of its cluster. */
import { Console } from 'node:console';
import { createWriteStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { parseArgs } from 'node:util';
import { host } from '#engine';
import { simulateDateAndRandom } from '../../runtime/host/program-date.ts';
import { parseWholeNumber, requireOneFile } from '../arguments.ts';
import { describeError, runProgram } from '../program.ts';
import { UsageError, UserError } from '../user-error.ts';
import { formats } from './formats.ts';

export const help = `Usage: one-pod trace FILE [OPTIONS]

Runs a program, and prints everything that happened in its cluster.
What the program itself prints goes to standard error.

Options:
  --format FORMAT  text, json, or perfetto for ui.perfetto.dev (default: text)
  --output FILE    write to a file instead of standard output
  --seed NUMBER    the seed for everything random (default: 1)`;

export async function run(args: string[]): Promise<void> {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      format: { type: 'string', default: 'text' },
      output: { type: 'string' },
      seed: { type: 'string', default: '1' },
    },
  });
  const file = requireOneFile(positionals);
  const format = formats.get(values.format);
  if (!format) throw new UsageError(`--format must be text, json or perfetto, not "${values.format}".`);
  host.seed = parseWholeNumber('--seed', values.seed, 0, 2 ** 32 - 1);
  host.readerError = (name, error) => console.error(`${name} failed: ${describeError(error)}`);
  simulateDateAndRandom(host);
  globalThis.console = new Console(process.stderr);

  const { clusters, failure } = await runProgram(file);
  const cluster = clusters.at(-1);
  if (!cluster)
    throw (
      failure ?? new UserError(`${file} doesn't create a cluster. Add \`const cluster = new Cluster();\`.`)
    );
  if (clusters.length > 1)
    console.error(`${file} created ${clusters.length} clusters. This trace is from the last one.`);
  // Print the trace even if the program failed, to show how far it got.
  const parts = format([...cluster.trace]);
  if (values.output) await pipeline(parts, createWriteStream(values.output));
  else for (const part of parts) process.stdout.write(part);
  if (failure) throw failure;
  const [unfinished] = cluster.outstanding();
  if (unfinished)
    throw new UserError(`${file} ended before ${unfinished.call} was done. Is an await missing?`);
}
