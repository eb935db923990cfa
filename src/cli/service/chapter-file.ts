/** Recognizes a chapter's admission.ts or scheduler.ts by its exports, and runs it in the steps' wrapper. */
import { wrapFile } from '../../explain/bring/wrap-file.ts';
import { wrappers } from '../../explain/bring/wrappers.ts';
import { mainModule, type ProgramRun, runProgram } from '../program.ts';
import { UserError } from '../user-error.ts';

const CHAPTER_FILES = { webhook: 'admission.ts', extender: 'scheduler.ts' } as const;
type Command = keyof typeof CHAPTER_FILES;

export interface ServedKind {
  readonly command: Command;
  /** Whether an export is a hook or plugin that the command can serve. */
  fits(value: unknown): boolean;
}

/**
 * Runs the program again in a wrapper, if its main file is a chapter's. Otherwise returns undefined. Throws a
 * UserError if the file can't be wrapped.
 * @param asWritten the run without a wrapper, which usually fails on an import such as ./status.ts
 */
export async function runChapterFile(
  file: string,
  asWritten: ProgramRun,
  { command, fits }: ServedKind,
): Promise<ProgramRun | undefined> {
  const main = mainModule();
  // A file with a hook or plugin of its own may also export a `mutate` or a `score`.
  if (!main || asWritten.clusters.length > 0 || Object.values(asWritten.exports).flat().some(fits))
    return undefined;
  // A program that failed has no values to check, so go by the name of its export.
  if (asWritten.failure && main.exports.includes(command === 'webhook' ? 'webhook' : 'plugin'))
    return undefined;
  const isFor = (each: Command): boolean =>
    wrappers[CHAPTER_FILES[each]].calls.some((name) => main.exports.includes(name));
  if (!isFor(command)) {
    const other = command === 'webhook' ? 'extender' : 'webhook';
    if (isFor(other)) throw new UserError(`This file is for another command. Run one-pod ${other} ${file}.`);
    return undefined;
  }
  const wrapped = wrapFile(CHAPTER_FILES[command], main.source, main.source, true);
  if ('obstacle' in wrapped) throw new UserError(`Couldn't serve ${file}. ${wrapped.obstacle}`);
  return runProgram(file, wrapped);
}
