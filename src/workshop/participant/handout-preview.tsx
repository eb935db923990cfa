/** Shows a participant what a handout would change in their files, and lets them take it, with Undo. */
import type { VNode } from 'preact';
import { mount } from '../../browser/base/dom/mount.ts';
import { scrollToLine } from '../../browser/pages/chapter/scroll-to-line.ts';
import { changedFiles } from '../../browser/state/saved-work/file-edits.ts';
import { afterRun, FROM_OUTSIDE } from '../../browser/state/saved-work/origin.ts';
import { withFilesFrom } from '../../browser/state/saved-work/replacement.ts';
import type { Cell } from '../../browser/widgets/cell/cell.ts';
import { changedLines, fileNameOf, firstFileOf } from '../../browser/widgets/cell/source.ts';
import { nameInText, withFiles } from '../../explain/chapters/files.ts';
import { formatList } from '../../explain/words.ts';
import { fileIn, joinFiles, splitFiles } from '../../runtime/card-text.ts';
import { ChangedFile } from './changed-file.tsx';
import { RoomSheet, SheetTitle } from './room-sheet.tsx';

interface Props {
  readonly cell: Cell;
  /** The files to replace, as a card's text. An empty first file leaves the participant's alone. */
  readonly files: string;
  readonly isBooksAnswer: boolean;
}

export function previewHandout(props: Props): void {
  const close = mount(<Preview {...props} close={() => close()} />, (host) => document.body.append(host));
}

function Preview({ cell, files, isBooksAnswer, close }: Props & { close(): void }): VNode {
  const title = isBooksAnswer ? 'The book’s answer' : 'Your instructor’s code';
  // A page that has just opened needs a moment to find a broken file, and this dialog is then drawn again.
  const broken = isBooksAnswer && cell.kind.findBrokenFile?.();
  const repair = broken &&
    !fileIn(files, nameInText(broken)) && { [broken]: fileIn(cell.source.original, nameInText(broken)) };
  const before = cell.text.peek();
  const [own, { first, others }] = [splitFiles(before), splitFiles(withFiles(files, repair || {}))];
  const after = joinFiles({ first: first || own.first, others: { ...own.others, ...others } });
  const changes = [undefined, ...Object.keys(others)]
    .map((tab) => ({
      name: tab ?? fileNameOf(firstFileOf(cell.source)),
      before: fileIn(before, tab) ?? '',
      after: fileIn(after, tab) ?? '',
    }))
    .filter((file) => file.before !== file.after);
  const names = formatList(changes.map(({ name }) => name));
  const take = (): void => {
    close();
    // Another browser tab may have edited other files while the dialog was open.
    const { key } = cell.source;
    const text = withFilesFrom(key, cell.text.peek(), after, changedFiles(key, before, after));
    takeFiles(cell, text);
  };
  return (
    <RoomSheet onClose={close}>
      <SheetTitle>{title}</SheetTitle>
      {changes.length === 0 ? (
        <p>Your files already have this code.</p>
      ) : (
        <>
          {repair && <p>The task can’t work with your {broken}, so the answer includes the book’s.</p>}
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
    </RoomSheet>
  );
}

function takeFiles(cell: Cell, text: string): void {
  const before = cell.text.peek();
  cell.openChangedFile(text);
  // The participant has just read the changes and agreed to them, so the code doesn't wait for Run.
  cell.replace('handout', text, afterRun(FROM_OUTSIDE));
  const code = cell.tabs.openText.peek();
  const line = changedLines(fileIn(before, cell.tabs.open.peek()) ?? '', code).at(-1) ?? 1;
  const card = document.getElementById(cell.source.key);
  // Wait until the card has drawn the new code.
  if (card) requestAnimationFrame(() => scrollToLine(card, code, line));
}
