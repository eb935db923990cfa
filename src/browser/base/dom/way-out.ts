/**
 * Gets the reader's consent before their text is shared in a link, an embed, a handout or a submission.
 * scripts/lint/way-out.ts rejects code that creates any of these outside of `sendOut`.
 */
import { filesToAskAbout, type Parcel } from '../../../explain/sharing/question.ts';
import type { Files } from '../../../runtime/card-text.ts';
import { earlierAnswer, keepAnswer } from './earlier-answers.ts';
import { ask } from './way-out-dialog.tsx';

export interface Cleared {
  /** The files to share. A file that the reader left out is replaced by the book's version. */
  readonly files: Files;
  readonly leftOut: readonly string[];
}

/**
 * Asks the reader for consent if needed, and then calls `send`. Returns undefined if they cancel. Only the
 * dialog is awaited before `send`, because Safari only writes to the clipboard during a click.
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
  const leftOutBefore = names.filter((name) => earlier.get(name) === 'leave out');
  const hasQuestion = names.some((name) => asksAgain || !earlier.get(name));
  const leftOut = hasQuestion ? await ask(parcel, asked, leftOutBefore) : leftOutBefore;
  if (!leftOut) return undefined;
  for (const name of names) keepAnswer(subjectOf(name), leftOut.includes(name) ? 'leave out' : 'include');
  const replaced = Object.fromEntries(leftOut.map((name) => [name, standIns[name] ?? '']));
  return send({ files: { ...files, ...replaced }, leftOut });
}
