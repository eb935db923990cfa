/** Shows a participant what a handout would change in their files, and lets them take it, with Undo. */
import { mount } from '../../browser/base/dom/mount.ts';
import { scrollToLine } from '../../browser/pages/chapter/scroll-to-line.ts';
import { afterRun, FROM_OUTSIDE } from '../../browser/state/saved-work/origin.ts';
import type { Cell } from '../../browser/widgets/cell/cell.ts';
import { replaceFiles } from '../../browser/widgets/cell/replace-files.ts';
import { changedLines, fileNameOf, firstFileOf } from '../../browser/widgets/cell/source.ts';
import { formatList } from '../../explain/words.ts';
import { fileIn, joinFiles, splitFiles, withChangedFiles } from '../../runtime/card-text.ts';
import { ChangedFile } from './changed-file.tsx';
import { RoomSheet, SheetTitle } from './room-sheet.tsx';

/**
 * @param files the files to replace, as a card's text. An empty first file leaves the participant's alone.
 * @param title whose code it is, such as "The book’s answer"
 */
export function previewHandout(cell: Cell, files: string, title: string): void {
  const before = cell.text.peek();
  const [own, { first, others }] = [splitFiles(before), splitFiles(files)];
  const after = joinFiles({ first: first || own.first, others: { ...own.others, ...others } });
  const changes = [undefined, ...Object.keys(others)]
    .map((tab) => ({
      name: tab ?? fileNameOf(firstFileOf(cell.source, after)),
      before: fileIn(before, tab) ?? '',
      after: fileIn(after, tab) ?? '',
    }))
    .filter((file) => file.before !== file.after);
  const names = formatList(changes.map(({ name }) => name));
  const take = (): void => {
    close();
    // Another browser tab may have edited other files while the dialog was open.
    void takeFiles(
      cell,
      withChangedFiles(cell.text.peek(), before, after),
      `${title} has replaced your ${names}.`,
    );
  };
  const close = mount(
    <RoomSheet onClose={() => close()}>
      <SheetTitle>{title}</SheetTitle>
      {changes.length === 0 ? (
        <p>Your files already have this code.</p>
      ) : (
        <>
          <p>
            It would remove the lines marked − from your {names}, and add those marked +. You can undo that.
          </p>
          {changes.map((file) => (
            <ChangedFile key={file.name} {...file} isFolded />
          ))}
          <button type="button" class="main-button" onClick={take}>
            Use this code
          </button>
        </>
      )}
    </RoomSheet>,
    (host) => document.body.append(host),
  );
}

async function takeFiles(cell: Cell, text: string, message: string): Promise<void> {
  const before = cell.text.peek();
  // The participant has just read the changes and agreed to them, so the code doesn't wait for Run.
  await replaceFiles(cell, text, { notice: 'handout', message, from: afterRun(FROM_OUTSIDE) });
  const code = cell.tabs.openText.peek();
  const line = changedLines(fileIn(before, cell.tabs.open.peek()) ?? '', code).at(-1) ?? 1;
  const card = document.getElementById(cell.source.key);
  // Wait until the card has drawn the new code.
  if (card) requestAnimationFrame(() => scrollToLine(card, code, line));
}
