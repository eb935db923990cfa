/** Decides which card opens an incoming program. A step's program in "Busy day" mode opens on its workbench. */
import { workbenchAfter, workbenchKey } from '../../../../explain/workbenches.ts';
import { splitFiles } from '../../../../runtime/card-text.ts';

/** Returns the key of the card that opens this text: `key` itself, or the key of the lesson's workbench. */
export function owningCardOf(key: string, text = ''): string {
  const workbench = workbenchAfter(key);
  return workbench && hasBusyDayOn(splitFiles(text).first) ? workbenchKey(workbench) : key;
}

const STRING_OR_COMMENT = /(['"`])(?:\\.|[^\\\n])*?\1|\/\/.*|\/\*[\s\S]*?\*\//g;

/**
 * Whether a program is in Busy day mode: it sets `busyDay = true`, calls `busyDay()`, or sends objects.yaml.
 */
function hasBusyDayOn(program: string): boolean {
  const code = program.replace(STRING_OR_COMMENT, (whole, quote) => (quote ? whole : ''));
  const constant = /^const busyDay\s*=\s*(true|false)\b/m.exec(code);
  if (constant) return constant[1] === 'true';
  return /\bawait\s+busyDay\s*\(|\.sendEach\(\s*['"`]objects\.yaml/.test(code);
}
