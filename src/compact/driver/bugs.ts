/** Finds the reader's own line in what was thrown. */
import { host } from '#engine';
import type { Thrown } from './entries.ts';
import type { Bug, Place } from './store-log.ts';

/** As `own`, this stands for the five chapters' files. */
export const CHAPTERS = 'run|admission|scheduler|sync|report';
const NAMES = 'admission|update|schedule|reconcile|custom';

/** A bug that JavaScript itself doesn't complain about. */
export class Mistake extends Error {
  hint: string;

  constructor(message: string, hint: string) {
    super(message);
    this.hint = hint;
  }
}

/** One of our limits has ended a part's work. Kubernetes would have let it go on. */
export class CutOff extends Mistake {}

/** Finds the innermost stack frame in one of the reader's files. */
function findOwnFrame(error: unknown, own?: string): { frame: string; place: Place } | undefined {
  // loop.ts is only the reader's in its own exercise.
  const names = (own === 'loop' || own === CHAPTERS ? own : NAMES).split('|');
  for (const frame of `${Object(error).stack}`.split('\n')) {
    // WebKit's frames have no file names, and a WebContainer shifts their lines.
    const source = host.locate?.(frame);
    const position = source ? `/${source.file}:${source.line}:1` : frame;
    const [, name = '', line] = /[/\\](\w+)\.ts[^:/]*:(\d+):\d+\)?$/.exec(position) ?? [];
    if (names.includes(name)) return { frame, place: { file: `${name}.ts`, line: Number(line) } };
  }
  return undefined;
}

export const placeOf = (error: unknown, own?: string): Place => findOwnFrame(error, own)?.place ?? {};

/** The sandbox's own advice is for the engine's cluster. */
const NO_TIMERS = {
  message: "You can't use a timer here.",
  hint: 'Wait for a change instead, which a watch reports.',
};
const ABOUT_TIMERS = /waits in real time|\bclear(Timeout|Interval)\b/;
const NO_CLOCK =
  'This cluster has no clock. Count restarts, or the calls of your function, instead. Step 22 has real delays between restarts.';
const NO_NETWORK =
  'Our containers only pretend, so there is nothing to probe. Steps 22 and 23 have probes. To reach the API server, use api.send.';

export function bugOf(error: unknown, own?: string): Bug {
  const { name = 'Error', message = error, hint } = Object(error);
  return {
    name: String(name),
    message: String(message),
    ...(hint && { hint: String(hint) }),
    ...(ABOUT_TIMERS.test(message) && NO_TIMERS),
    ...(own === CHAPTERS && ABOUT_TIMERS.test(message) && { hint: NO_CLOCK }),
    ...(own === CHAPTERS && /programs have no network/.test(message) && { hint: NO_NETWORK }),
    ...placeOf(error, own),
  };
}

/** A bug as a check's verdict. */
export function bugWords({ file, line, message, hint }: Bug): string {
  const place = file && `${file}, line ${line}:`;
  const sentence = message.replace(/[^.?!]$/, '$&.');
  return [place, sentence, hint].filter(Boolean).join(' ');
}

/** Has the page show the error, and mark its line. */
export function report({ sender, bug, error }: Thrown, own?: string): void {
  const part = Object(error).functionName ?? (bug.file ?? sender).replace('.ts', '');
  // A chapter's reader only sees five files, so don't point at any other.
  const stack = findOwnFrame(error, own ?? part)?.frame ?? (own === CHAPTERS ? '' : Object(error).stack);
  host.readerError(part, { ...bug, stack });
}
