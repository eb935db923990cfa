/**
 * Where a text opens. Saved work, links, handouts and submissions can have a lesson's key and Busy day on, and such a
 * text belongs on the workbench. It stays stored as it is, because older copies of the book can share the database.
 */
import { workbenchAfter, workbenchKey } from '../../../explain/workbenches.ts';
import { fileIn, splitFiles, withFile } from '../../../runtime/card-text.ts';
import type { Revision } from './revision.ts';

/** The key of the card that opens this text. Without a text, that's the book's program. */
export function homeOf(key: string, text = ''): string {
  const workbench = workbenchAfter(key);
  return workbench && hasBusyDayOn(splitFiles(text).first) ? workbenchKey(workbench) : key;
}

export const atHome = (revision: Revision): Revision => ({
  ...revision,
  cell: homeOf(revision.cell, revision.text),
});

/** A program from a release whose lessons had both, switched from one Pod to the busy day. */
export const onBusyDay = (text: string): string =>
  withFile(
    text,
    undefined,
    (fileIn(text) ?? '')
      .replace(/^await\s+onePod\b/m, 'await busyDay')
      .replace(/^(const busyDay = )false/m, '$1true'),
  );

/** A workbench's older programs all have this constant, and a starter or a reader may add any other. */
export const isOlderWorkbenchProgram = (constants: object): boolean => 'busyDay' in constants;

const STRING_OR_COMMENT = /(['"`])(?:\\.|[^\\\n])*?\1|\/\/.*|\/\*[\s\S]*?\*\//g;

/** The oldest programs have a constant. Later ones call `busyDay`, or send objects.yaml. */
function hasBusyDayOn(program: string): boolean {
  const code = program.replace(STRING_OR_COMMENT, (whole, quote) => (quote ? whole : ''));
  const constant = /^const busyDay\s*=\s*(true|false)\b/m.exec(code);
  if (constant) return constant[1] === 'true';
  return /\bawait\s+busyDay\s*\(|\.sendEach\(\s*['"`]objects\.yaml/.test(code);
}
