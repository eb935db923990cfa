/**
 * The one way for a reader's text to reach other people: in a link, an embed, a handout or a submission.
 * scripts/lint/way-out.ts refuses code that makes one of those outside of `sendOut`.
 */
import { filesToAskAbout, type Parcel } from '../../../explain/sharing/question.ts';
import type { Files } from '../../../runtime/card-text.ts';
import { earlierAnswer, keepAnswer } from './earlier-answers.ts';
import { ask } from './way-out-dialog.tsx';

export interface Cleared {
  /** A file that was left out has the book's text. */
  readonly files: Files;
  readonly leftOut: readonly string[];
}

/**
 * Asks the reader if there's a reason to, and then calls `send`. Undefined if they canceled.
 * Safari only copies during a click, so nothing here waits for anything but the reader.
 */
export async function sendOut<Sent>(
  parcel: Parcel,
  send: (cleared: Cleared) => Sent | Promise<Sent>,
  { asksAgain = false } = {},
): Promise<Sent | undefined> {
  const { way, files, standIns = {} } = parcel;
  const asked = filesToAskAbout(parcel);
  const names = asked.map(({ name }) => name);
  const subjectOf = (name: string): string => `${way} ${name} ${name in standIns} ${files[name]}`;
  const earlier = new Map(names.map((name) => [name, earlierAnswer(subjectOf(name))]));
  const before = names.filter((name) => earlier.get(name) === 'leave out');
  const hasQuestion = names.some((name) => asksAgain || !earlier.get(name));
  const leftOut = hasQuestion ? await ask(parcel, asked, before) : before;
  if (!leftOut) return undefined;
  for (const name of names) keepAnswer(subjectOf(name), leftOut.includes(name) ? 'leave out' : 'include');
  const replaced = Object.fromEntries(leftOut.map((name) => [name, standIns[name] ?? '']));
  return send({ files: { ...files, ...replaced }, leftOut });
}
