/** Finds the reader's own line in what was thrown. */
import { host } from '#engine';
import type { Thrown } from './entries.ts';
import type { Bug, Place } from './store-log.ts';

const NAMES = 'admission|update|schedule|reconcile|custom';
const OWN_FILE = new RegExp(
  String.raw`\b((?:${NAMES})\.ts)[^:/]*:(\d+):\d+\)?$`,
);
/** Safari's frames name the function, but not its file. */
const OWN_FUNCTION =
  /^(mutate|validate|update|schedule|reconcile)@/;

/** A bug that JavaScript itself doesn't complain about. */
export class Mistake extends Error {
  hint: string;

  constructor(message: string, hint: string) {
    super(message);
    this.hint = hint;
  }
}

function ownFrameOf(error: unknown): string | undefined {
  const frames = `${Object(error).stack}`.split('\n');
  return (
    frames.find((frame) => OWN_FILE.test(frame)) ??
    frames.find((frame) => OWN_FUNCTION.test(frame))
  );
}

export function placeOf(error: unknown): Place {
  const [, file, line] =
    OWN_FILE.exec(ownFrameOf(error) ?? '') ?? [];
  return file ? { file, line: Number(line) } : {};
}

export function bugOf(error: unknown): Bug {
  const {
    name = 'Error',
    message = error,
    hint,
  } = Object(error);
  return {
    name: String(name),
    message: String(message),
    ...(hint && { hint: String(hint) }),
    ...placeOf(error),
  };
}

/** A bug as a check's verdict. */
export function bugWords({
  file,
  line,
  message,
  hint,
}: Bug): string {
  const place = file && `${file}, line ${line}:`;
  const sentence = message.replace(/[^.?!]$/, '$&.');
  return [place, sentence, hint].filter(Boolean).join(' ');
}

/** Has the page show the error, and mark its line. */
export function report({ sender, bug, error }: Thrown): void {
  const stack = ownFrameOf(error) ?? Object(error).stack;
  const part = bug.file?.replace('.ts', '') ?? sender;
  host.readerError(part, { ...bug, stack });
}
