/**
 * Gets the reader's consent before their text is shared in a link, an embed, a handout or a submission.
 * scripts/lint/confirmed-sharing.ts rejects code that creates any of these outside of `confirmAndShare`.
 */
import { findFilesToConfirm, type ShareRequest } from '../../../explain/sharing/confirmation.ts';
import type { Files } from '../../../runtime/card-text.ts';
import { loadShareChoice, saveShareChoice } from './share-choices.ts';
import { showShareDialog } from './share-dialog.tsx';

export interface ApprovedFiles {
  /** The files to share. A file that the reader left out is replaced by the book's version. */
  readonly files: Files;
  readonly leftOut: readonly string[];
}

/**
 * Asks the reader for consent if needed, and then calls `send`. Returns undefined if they cancel. Only the
 * dialog is awaited before `send`, because Safari only writes to the clipboard during a click.
 */
export async function confirmAndShare<Sent>(
  parcel: ShareRequest,
  send: (cleared: ApprovedFiles) => Sent | Promise<Sent>,
  { asksAgain = false } = {},
): Promise<Sent | undefined> {
  const { way, files, standIns = {} } = parcel;
  const asked = findFilesToConfirm(parcel);
  const names = asked.map(({ name }) => name);
  const subjectOf = (name: string): string => `${way} ${name} ${name in standIns} ${files[name]}`;
  const earlier = new Map(names.map((name) => [name, loadShareChoice(subjectOf(name))]));
  const leftOutBefore = names.filter((name) => earlier.get(name) === 'leave out');
  const hasQuestion = names.some((name) => asksAgain || !earlier.get(name));
  const leftOut = hasQuestion ? await showShareDialog(parcel, asked, leftOutBefore) : leftOutBefore;
  if (!leftOut) return undefined;
  for (const name of names)
    saveShareChoice(subjectOf(name), leftOut.includes(name) ? 'leave out' : 'include');
  const replaced = Object.fromEntries(leftOut.map((name) => [name, standIns[name] ?? '']));
  return send({ files: { ...files, ...replaced }, leftOut });
}
