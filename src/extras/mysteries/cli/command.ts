/** `one-pod mystery`: validates and playtests a mystery, a YAML file that describes a broken cluster. */
import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { parseArgs, stripVTControlCharacters } from 'node:util';
import { parseWholeNumber, requireOneFile } from '../../../cli/arguments.ts';
import { UsageError, UserError } from '../../../cli/user-error.ts';
import type { YamlProblem } from '../../../explain/yaml-file/file-format.ts';
import { mysteryJsonSchema } from '../core/format.ts';
import { parseMystery, READ_BYTES_MAX } from '../core/parse.ts';
import { buildVariant, seedsToCover } from '../core/variant.ts';
import { playInThread, startThread } from './play.ts';
import type { PlayResult } from './thread.ts';

export const help = `Usage: one-pod mystery FILE [OPTIONS]

Plays a mystery once for each of its causes, in a simulated cluster. It has to
start unsolved, its fix has to solve it, and its wrong fixes must not.

Options:
  --seed NUMBER  play only this seed, and show each command with its output
  --schema       print the JSON Schema of the format instead`;

/** Strips control characters, so that an untrusted file can't control the terminal. */
const sanitize = (text: string): string =>
  stripVTControlCharacters(text)
    .replace(/(?![\n\t])\p{Cc}/gu, '')
    .trimEnd();

export async function run(args: string[]): Promise<void> {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: { seed: { type: 'string' }, schema: { type: 'boolean' } },
  });
  if (values.schema) return console.log(JSON.stringify(mysteryJsonSchema(), null, 2));
  if (positionals.length === 0) throw new UsageError('Specify the file that contains your mystery.');
  const file = requireOneFile(positionals);
  const onlySeed =
    values.seed === undefined ? undefined : parseWholeNumber('--seed', values.seed, 1, 2 ** 31 - 1);

  const parsed = parseMystery(await buffer(createReadStream(file, { end: READ_BYTES_MAX })));
  const printProblems = (problems: readonly YamlProblem[], label = ''): void => {
    for (const { line, column, message } of problems)
      console.error(sanitize(`${file}:${line}:${column}: ${label}${message}`));
  };
  if ('problems' in parsed) {
    printProblems(parsed.problems);
    throw new UserError(`${file} isn't a valid mystery.`);
  }
  printProblems(parsed.warnings, 'Warning: ');
  const seeds = onlySeed
    ? [onlySeed]
    : Array.from({ length: seedsToCover(parsed.mystery) }, (_, index) => index + 1);
  let works = true;
  const thread = startThread();
  try {
    for (const seed of seeds) {
      const played = await playInThread(thread, buildVariant(parsed.mystery, seed), (stage) =>
        console.error(`Seed ${seed}: ${stage}…`),
      );
      if (onlySeed) showCommands(played);
      for (const message of played.flaws.length > 0 ? played.flaws : ['It works.'])
        console.log(sanitize(`Seed ${seed}: ${message}`));
      works &&= played.flaws.length === 0;
    }
  } finally {
    await thread.terminate();
  }
  if (!works) throw new UserError(`${file} doesn't work as it says.`);
}

function showCommands({ transcript, rejected }: PlayResult): void {
  for (const { line, output } of transcript) console.log(sanitize(`$ ${line}\n${output}`));
  for (const { lines, misses } of rejected)
    console.log(sanitize([`The wrong fix “${lines.join('; ')}” misses:`, ...misses].join('\n  ')));
}
