/** Programs that examples use to generate CPU or memory load. */

import type { LinuxProcess } from '../../linux/process.ts';
import type { Program } from '../program.ts';
import { noteUnsimulatedUse, readOptions } from '../simulated-flags.ts';
import { parseByteSize } from './bytes.ts';

/**
 * A minimal `perl`. It prints a string literal, or runs `print bpi(2000)` from the Job example in the
 * Kubernetes docs.
 */
export const perl: Program = async (process, args) => {
  const { flags, all } = readOptions('perl', args);
  for (const module of all('M'))
    if (!/^(bignum=bpi|strict|warnings)$/.test(module))
      noteUnsimulatedUse(process, `perl's module ${module}`);
  if (all('e').length > 1) noteUnsimulatedUse(process, 'perl with several -e');
  const script = flags.get('e') ?? '';
  const end = flags.has('l') ? '\n' : '';
  const digits = /\bbpi\((\d+)\)/.exec(script)?.[1];
  if (digits !== undefined) {
    // Use 2 ms of CPU time per digit, so that 2,000 digits take a few seconds.
    await process.compute(`${Number(digits) * 2}ms`);
    return process.finish(piDigits(Number(digits)) + end);
  }
  const text = /^\s*print\s+(["'])(.*)\1;?\s*$/.exec(script)?.[2];
  if (text === undefined) return process.fail("This page's perl only prints a text, or pi with bpi(DIGITS).");
  return process.finish(text.replaceAll('\\n', '\n') + end);
};

/** Computes `count` digits of pi with Machin's formula: 16 arctan(1/5) - 4 arctan(1/239). */
function piDigits(count: number): string {
  const unit = BigInt(`1${'0'.repeat(count + 9)}`);
  const arctan = (inverse: bigint): bigint => {
    let sum = 0n;
    for (let power = unit / inverse, odd = 1n; power !== 0n; power = -power / (inverse * inverse), odd += 2n)
      sum += power / odd;
    return sum;
  };
  const digits = String((16n * arctan(5n) - 4n * arctan(239n)) / 10_000_000_000n);
  return `${digits[0]}.${digits.slice(1)}`;
}

/** Generates CPU and memory load, as in `stress --vm 1 --vm-bytes 250M`. */
export const stress: Program = async (process, args) => {
  const { flags } = readOptions('stress', args);
  const workers = Number(flags.get('m') ?? 0);
  await process.print(
    `stress: info: [${process.pid}] dispatching hogs: ${flags.get('c') ?? 0} cpu, ${flags.get('i') ?? 0} io, ${workers} vm, 0 hdd\n`,
  );
  const cores = Number(flags.get('c') ?? 0);
  process.group.cgroup.keepBusy(cores);
  try {
    const seconds = Number.parseInt(flags.get('t') ?? '0', 10);
    return await holdMemory(process, workers * parseByteSize(flags.get('vm-bytes') ?? '256M'), seconds);
  } finally {
    process.group.cgroup.keepBusy(-cores);
  }
};

async function holdMemory(process: LinuxProcess, bytes: number, seconds: number): Promise<number> {
  const step = 16 * 1_048_576;
  for (let used = 0; used < bytes; used += step) {
    process.allocate(Math.min(step, bytes - used));
    await process.sleep('20ms');
  }
  if (seconds === 0) return process.waitForSignal();
  await process.sleep(`${seconds}s`);
  return 0;
}
