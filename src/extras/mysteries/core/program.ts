/**
 * Builds the sandbox programs that set up and check a mystery. The mystery is embedded as JSON, so its text
 * can't run as code.
 */
import { splitShellWords } from '@one-pod/simulator/internal/kubectl/command-line/shell-words.ts';
import type { Output, Program } from '../../../runtime/protocol.ts';
import rewind from '../../../runtime/replay/rewind.ts?raw';
import type { TypedCommand } from '../../../runtime/replay/typed-commands.ts';
import type { MysteryVerdict } from './check.ts';
import check from './check.ts?raw';
import conditions from './conditions.ts?raw';
import type { ExecutedCommand } from './run.ts';
import run from './run.ts?raw';
import settings from './settings.ts?raw';
import type { ReplayedCommand } from './show.ts';
import show from './show.ts?raw';
import type { MysteryVariant } from './variant.ts';

const ENTRY = 'extras/mysteries/core/main.ts';
const VERDICT = 'verdict ';

const asCode = (value: unknown): string => `JSON.parse(${JSON.stringify(JSON.stringify(value))})`;

/**
 * Builds the program that sets up the terminal's cluster and replays the reader's commands. Read its output
 * with `parseTranscript`.
 */
export const buildMysteryProgram = (
  variant: MysteryVariant,
  typed: readonly TypedCommand[] = [],
): Program => ({
  entry: ENTRY,
  files: {
    'runtime/replay/rewind.ts': rewind,
    'extras/mysteries/core/run.ts': run,
    'extras/mysteries/core/show.ts': show,
    [ENTRY]: `import { showMystery } from './show.ts';

await showMystery(${asCode(variant)}, ${asCode(typed.map(withShownLine))});
`,
  },
});

/**
 * Adds the line as the reader typed it. The terminal stores a plain command without the word `kubectl`, and
 * may append a semicolon to one that needs a shell.
 */
export const withShownLine = (command: TypedCommand): ReplayedCommand => ({
  ...command,
  shown: splitShellWords(command.line) ? `kubectl ${command.line}` : command.line.replace(/(?<![\\;]);$/, ''),
});

/** Extracts the symptom's commands and the replayed ones, with their output, from the program's log. */
export const parseTranscript = (outputs: readonly Output[]): ExecutedCommand[] =>
  outputs.flatMap((output) =>
    output.kind === 'log' && /^\{.*\}$/s.test(output.text)
      ? [JSON.parse(output.text) as ExecutedCommand]
      : [],
  );

/** Builds the program that checks the goals on a separate cluster. Read its output with `parseVerdict`. */
export const buildCheckProgram = (variant: MysteryVariant, typed: readonly TypedCommand[]): Program => ({
  entry: ENTRY,
  files: {
    'runtime/replay/rewind.ts': rewind,
    'extras/mysteries/core/run.ts': run,
    'extras/mysteries/core/check.ts': check,
    'extras/mysteries/core/conditions.ts': conditions,
    'extras/mysteries/core/settings.ts': settings,
    [ENTRY]: `import { checkMystery } from './check.ts';

const verdict = await checkMystery(${asCode(variant)}, ${asCode(typed)});
console.log('${VERDICT}' + JSON.stringify(verdict));
`,
  },
});

/** Extracts the verdict from the check's log. Returns undefined if the check didn't finish. */
export function parseVerdict(outputs: readonly Output[]): MysteryVerdict | undefined {
  const last = outputs.findLast((output) => output.kind === 'log' && output.text.startsWith(VERDICT));
  return last?.kind === 'log' ? (JSON.parse(last.text.slice(VERDICT.length)) as MysteryVerdict) : undefined;
}
