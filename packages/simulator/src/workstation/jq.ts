/** `jq`: filters JSON. Source: the manual of jq 1.7. */
import type { LinuxProcess } from '../linux/process.ts';
import { readAll } from '../userland/program.ts';
import { noteUnsimulatedFlags, parseFlags } from '../userland/simulated-flags.ts';
import { isTrue, runFilter } from './jq-filters.ts';
import { type JqFilter, parseFilter } from './jq-parser.ts';
import { formatJson, type Json } from './jq-values.ts';

/** Parses one JSON value, or several in a row, as `kubectl get -w -o json` prints them. */
function parseJsonStream(text: string): Json[] {
  try {
    return [JSON.parse(text)];
  } catch {
    return text
      .split(/\n(?=[[{])/)
      .filter((part) => part.trim())
      .map((part) => JSON.parse(part));
  }
}

export async function jq(process: LinuxProcess): Promise<number> {
  const [, ...words] = process.argv;
  const variables: Record<string, Json> = { $ENV: Object.fromEntries(process.environment) };
  const others: string[] = [];
  while (words.length > 0) {
    const word = words.shift() as string;
    if (word === '--arg' || word === '--argjson') {
      const [name, value = ''] = words.splice(0, 2);
      try {
        variables[`$${name}`] = word === '--arg' ? value : JSON.parse(value);
      } catch {
        await process.printError('jq: invalid JSON text passed to --argjson');
        return 2;
      }
    } else others.push(word);
  }
  noteUnsimulatedFlags(process, 'jq', others);
  const { flags, operands } = parseFlags('jq', others);
  const [text = '.', ...files] = operands;
  let filter: JqFilter;
  try {
    filter = parseFilter(text);
  } catch (error) {
    await process.printError(`jq: error: ${(error as Error).message}\njq: 1 compile error`);
    return 3;
  }
  let last: Json;
  try {
    const { text: input, status } = flags.has('n') ? { text: '', status: 0 } : await readAll(process, files);
    if (status !== 0) return 2;
    const values = input.trim() ? parseJsonStream(input) : [];
    const inputs = flags.has('n') ? [null] : flags.has('s') ? [values] : values;
    for (const value of inputs.flatMap((each) => runFilter(filter, each, variables))) {
      last = value;
      const isRaw = flags.has('r') || flags.has('j');
      const shownValue =
        isRaw && typeof value === 'string'
          ? value
          : formatJson(value ?? null, flags.has('c') ? '' : '  ', flags.has('S'));
      await process.print(flags.has('j') ? shownValue : `${shownValue}\n`);
    }
  } catch (error) {
    if (!(error instanceof Error) || error.name !== 'Error') {
      if (!(error instanceof SyntaxError)) throw error;
      await process.printError(`jq: parse error: Invalid JSON text`);
      return 2;
    }
    await process.printError(`jq: error (at <stdin>:0): ${error.message}`);
    return 5;
  }
  return flags.has('e') && !isTrue(last) ? 1 : 0;
}
