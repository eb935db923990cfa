/** `column -t`: aligns the words of lines. Source: the manual of util-linux. */
import type { LinuxProcess } from '../linux/process.ts';
import { UsageError } from '../userland/options.ts';
import { joinLines, linesOf, readAll } from '../userland/program.ts';
import { noteUnsimulatedFlags, readOptions } from '../userland/simulated-flags.ts';

export async function column(process: LinuxProcess): Promise<number> {
  noteUnsimulatedFlags(process);
  try {
    const { flags, operands } = readOptions('column', process.argv.slice(1));
    if (!flags.has('t')) throw new UsageError('this one only makes tables, so add -t');
    const { text, status } = await readAll(process, operands);
    const separator = flags.get('s');
    const rows = linesOf(text)
      .filter((line) => line.trim())
      .map((line) => (separator ? line.split(separator) : line.trim().split(/\s+/)));
    const widths: number[] = [];
    for (const row of rows)
      for (const [at, cell] of row.entries()) widths[at] = Math.max(widths[at] ?? 0, cell.length);
    const aligned = (row: readonly string[]): string =>
      row
        .map((cell, at) => cell.padEnd(widths[at] ?? 0))
        .join('  ')
        .trimEnd();
    await process.print(joinLines(rows.map(aligned)));
    return status;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    await process.printError(`column: ${error.message}`);
    return 1;
  }
}
