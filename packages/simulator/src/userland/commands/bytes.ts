import type { LinuxProcess } from '../../linux/process.ts';
import { type Input, type Output, TEXT_LENGTH_MAX } from '../../linux/streams.ts';
import { millis } from '../../sim/time.ts';
import { UsageError } from '../options.ts';
import { forEachOperand, isBusybox, type Program, tooMuchText } from '../program.ts';
import { noteUnsimulatedUse } from '../simulated-flags.ts';

const units: Readonly<Record<string, number>> = { K: 1_024, M: 1_048_576, G: 1_073_741_824 };

/** Parses a size such as `250M`, `1Gi` or `512` into bytes. All units are powers of 1024. */
export function parseByteSize(text: string): number {
  const [, count, unit = ''] = /^(\d+)([KMG]?)I?B?$/.exec(text.toUpperCase()) ?? [];
  if (count === undefined) throw new UsageError(`invalid number '${text}'`);
  return Number(count) * (units[unit] ?? 1);
}

/** Copies `input` to `output` until it ends, or up to `limit` characters. Returns the number copied. */
export async function copy(
  { wait }: LinuxProcess,
  input: Input,
  output: Output,
  limit: number = Number.POSITIVE_INFINITY,
): Promise<number> {
  let copied = 0;
  while (copied < limit) {
    const text = (await input.read(wait))?.slice(0, limit - copied);
    if (text === undefined) break;
    copied += text.length;
    if (copied > TEXT_LENGTH_MAX && !output.takesAnyAmount) throw tooMuchText();
    await output.write(text, wait);
  }
  return copied;
}

/** The `dd` command. It holds one block in memory, so a large `bs` can get it OOM-killed. */
export const dd: Program = async (process, args) => {
  const { user, files } = process;
  const operands = new Map(args.map((argument) => argument.split('=') as [string, string]));
  for (const word of args)
    if (!/^(if|of|bs|count)=/.test(word)) noteUnsimulatedUse(process, `${word} in the arguments of dd`);
  const streams: { input: Input; output: Output } = { input: process.input, output: process.output };
  const status = await forEachOperand(
    process,
    ['if', 'of'].filter((name) => operands.has(name)),
    (name) => {
      const path = process.path(operands.get(name) ?? '');
      if (name === 'if') streams.input = files.open(path, user);
      else streams.output = files.create(path, user);
    },
    (name, { message }) =>
      `${isBusybox(process) ? "can't" : 'failed to'} open '${operands.get(name)}': ${message}`,
  );
  if (status !== 0) return status;
  const block = parseByteSize(operands.get('bs') ?? '512') || 1;
  const count = operands.get('count');
  await process.sleep(FILL_MICROS);
  process.allocate(block);
  const limit = count ? block * parseByteSize(count) : undefined;
  const copied = await copy(process, streams.input, streams.output, limit);
  const records = `${Math.floor(copied / block)}+${copied % block ? 1 : 0} records`;
  await process.printError(`${records} in\n${records} out\n${copied} bytes copied`);
  return 0;
};

const FILL_MICROS = millis(40);
