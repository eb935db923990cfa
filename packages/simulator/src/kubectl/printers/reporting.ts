/**
 * Prints each object that a command has changed, either in the `-o` format or as a line such as `pod/nginx
 * labeled`.
 */
import type { KubeObject } from '../../api/object.ts';
import { type DryRun, dryRunNote, parseDryRun } from '../command-line/dry-run.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { outputFlags } from '../command-line/global-flags.ts';
import type { Session } from '../session.ts';
import { loadPrinter } from './output.ts';
import { type Printable, printedName } from './printable.ts';

/** The flags of every command that writes objects. `manager` is the default for `--field-manager`. */
export const writingFlags = (manager: string): FlagSpecs => ({
  ...outputFlags,
  'dry-run': { kind: 'string', initial: 'none', bare: 'unchanged' },
  'field-manager': { kind: 'string', initial: manager },
});

export interface ResultReporter {
  readonly dryRun: DryRun;
  /** Prints the result for one object. `operation` says what happened to it, such as `labeled`. */
  report(object: KubeObject, operation: string): void;
}

/**
 * Creates a command's reporter from its `-o` and `--dry-run` flags.
 * @param typed whether `-o json` prints fields in the order of the Go struct, instead of alphabetically
 * @param notesDryRun false for the commands that leave out `(dry run)`
 */
export async function createReporter(
  session: Session,
  typed = false,
  notesDryRun = true,
): Promise<ResultReporter> {
  return createReporterWithDryRun(session, parseDryRun(session), typed, notesDryRun);
}

/** Like `createReporter`, for a command that has already parsed `--dry-run`. */
export async function createReporterWithDryRun(
  session: Session,
  dryRun: DryRun,
  typed = false,
  notesDryRun = true,
): Promise<ResultReporter> {
  const printer = await loadPrinter(session, { sorted: !typed });
  return {
    dryRun: session.flags.on('local') ? 'client' : dryRun,
    report(object, operation) {
      const printable = object as unknown as Printable;
      session.stdout += printer
        ? printer(printable)
        : `${printedName(printable)} ${operation}${notesDryRun ? dryRunNote[dryRun] : ''}\n`;
    },
  };
}

/** Returns the `dryRun` and `fieldManager` query parameters for a write request. */
export const writeQuery = ({ flags }: Session, dryRun: DryRun): Readonly<Record<string, string>> => ({
  ...(dryRun === 'server' && { dryRun: 'All' }),
  ...(flags.get('field-manager') && { fieldManager: flags.get('field-manager') }),
});
