/** Finds the reader's own line in what was thrown. */
import { host } from '#engine';
import type { Thrown } from './entries.ts';
import type { Bug, Place } from './store-log.ts';

/** As `own`, this stands for the five chapters' files. */
export const CHAPTERS = 'run|admission|scheduler|sync|report';
const NAMES = 'admission|update|schedule|reconcile|custom';
/** loop.ts is only the reader's in its own exercise. */
function ownFiles(own?: string): RegExp {
  const names = own === 'loop' || own === CHAPTERS ? own : NAMES;
  return new RegExp(String.raw`\b((?:${names})\.ts)[^:/]*:(\d+):\d+\)?$`);
}
/** Safari's frames name the function, but not its file. */
const OWN_FUNCTION = /^(mutate|validate|update|schedule|reconcile)@/;
/** Callers of the driver. A watch's callback has no name. */
const CHAPTER_FUNCTION = /^(run|start|placePods|sync|cleanUp|keepRunning|report|)@/;

/** A bug that JavaScript itself doesn't complain about. */
export class Mistake extends Error {
  hint: string;

  constructor(message: string, hint: string) {
    super(message);
    this.hint = hint;
  }
}

function ownFrameOf(error: unknown, own?: string): string | undefined {
  const frames = `${Object(error).stack}`.split('\n');
  return (
    frames.find((frame) => ownFiles(own).test(frame)) ??
    frames.find(
      (frame) =>
        OWN_FUNCTION.test(frame) ||
        (own === CHAPTERS && error instanceof Mistake && CHAPTER_FUNCTION.test(frame)),
    )
  );
}

export function placeOf(error: unknown, own?: string): Place {
  const [, file, line] = ownFiles(own).exec(ownFrameOf(error, own) ?? '') ?? [];
  return file ? { file, line: Number(line) } : {};
}

/** The sandbox's own advice is for the engine's cluster. */
const NO_TIMERS = {
  message: "You can't use a timer here.",
  hint: 'Wait for a change instead, which a watch reports.',
};
const ABOUT_TIMERS = /waits in real time|\bclear(Timeout|Interval)\b/;

export function bugOf(error: unknown, own?: string): Bug {
  const { name = 'Error', message = error, hint } = Object(error);
  return {
    name: String(name),
    message: String(message),
    ...(hint && { hint: String(hint) }),
    ...(ABOUT_TIMERS.test(message) && NO_TIMERS),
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
  const part = (bug.file ?? sender).replace('.ts', '');
  const stack = ownFrameOf(error, own ?? part) ?? Object(error).stack;
  host.readerError(part, { ...bug, stack });
}
