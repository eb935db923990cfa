/** What a verb says of each object that it has changed: `-o`, or a line such as `pod/nginx labeled`. */
import type { KubeObject } from '../../api/object.ts';
import { type DryRun, dryRunNote, dryRunOf } from '../command-line/dry-run.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import type { Session } from '../session.ts';
import { outputFlags, printerFor } from './output.ts';
import { type Printable, printedName } from './printable.ts';

/** Flags of every verb that writes. `manager` is the field manager that it has if none is named. */
export const writingFlags = (manager: string): FlagSpecs => ({
  ...outputFlags,
  'dry-run': { kind: 'string', initial: 'none', bare: 'unchanged' },
  'field-manager': { kind: 'string', initial: manager },
});

export interface Reporting {
  readonly dryRun: DryRun;
  /** @param operation what happened to the object, such as `labeled` */
  report(object: KubeObject, operation: string): void;
}

/**
 * @param typed the verb knows the object's Go type, so fields that `-o json` prints keep the order of its struct
 * @param notesDryRun false for the verbs that leave out `(dry run)`
 */
export async function reportingOf(session: Session, typed = false, notesDryRun = true): Promise<Reporting> {
  return reportingFor(session, dryRunOf(session), typed, notesDryRun);
}

/** The same, for a verb that has already read `--dry-run`. */
export async function reportingFor(
  session: Session,
  dryRun: DryRun,
  typed = false,
  notesDryRun = true,
): Promise<Reporting> {
  const printer = await printerFor(session, { sorted: !typed });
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

/** The parameters of a write. */
export const writeQuery = ({ flags }: Session, dryRun: DryRun): Readonly<Record<string, string>> => ({
  ...(dryRun === 'server' && { dryRun: 'All' }),
  ...(flags.get('field-manager') && { fieldManager: flags.get('field-manager') }),
});
