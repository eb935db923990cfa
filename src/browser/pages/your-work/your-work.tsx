/** Lists everything that the reader has written, and saves it to a file, opens a file, or deletes it all. */

import { render, type VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { countOfKind } from '../../../explain/progress-keys.ts';
import { formatCount } from '../../../explain/wording/format-count.ts';
import { MIN_NODE_VERSION } from '../../../runtime/node-version.ts';
import { ButtonsWithDeleteAll } from '../../base/dom/delete-all.tsx';
import { isServedByClassServer } from '../../base/dom/has-class.ts';
import { whileOpening } from '../../base/dom/opening.ts';
import { hasStoragePerPage } from '../../base/dom/storage-per-page.ts';
import { load } from '../../base/loading/load.ts';
import {
  deleteWork,
  type ExportedWork,
  exportWork,
  importWork,
  restoreText,
  type WorkInFile,
} from '../../state/saved-work/all-work.ts';
import { pageWork } from '../../state/saved-work/page-work.ts';
import { type CellPlaces, WorkList } from './work-list.tsx';

export function showWork(element: HTMLElement): void {
  render(<YourWork places={JSON.parse(element.dataset['places'] ?? '{}') as CellPlaces} />, element);
}

/** Imports the code that reads work files. It includes a validator, so it only loads on demand. */
const loadWorkFileModule = () =>
  load('the code that reads files', () => import('../../state/saved-work/work-file.ts'));

function YourWork({ places }: { readonly places: CellPlaces }): VNode {
  const [contents, setContents] = useState<ExportedWork>();
  const [status, setStatus] = useState('');
  const lastAction = useRef(Promise.resolve());

  /** Runs an action, reloads the list, and shows the action's message or its error. */
  const runAction = async (action: () => Promise<string>): Promise<void> => {
    try {
      const message = await action();
      setContents(await exportWork(pageWork()));
      setStatus(message);
    } catch (error) {
      setStatus((error as Error).message);
    }
  };
  /**
   * Queues an action behind the previous one, so that "Delete all" can't run while a file is still being
   * saved.
   */
  const queueAction = (action: () => Promise<string>): Promise<void> => {
    lastAction.current = lastAction.current.then(() => runAction(action));
    return lastAction.current;
  };

  useLayoutEffect(() => {
    const work = pageWork();
    const listing = exportWork(work).then((saved) => {
      const isEmpty = saved.revisions.length + saved.solved.length === 0;
      setContents(saved);
      if (work.isLate.peek())
        work.isLate.subscribe((isLate) => isLate || void queueAction(async () => work.saveError ?? ''));
      setStatus(
        (newer) =>
          newer ||
          (work.saveError ??
            (isEmpty && !hasStoragePerPage() ? 'You haven’t changed any programs yet.' : '')),
      );
    });
    void whileOpening(listing);
  }, []);

  const open = async ({ currentTarget: input }: { currentTarget: HTMLInputElement }): Promise<void> => {
    const file = input.files?.[0];
    if (file) await queueAction(() => addFile(file, places));
    input.value = '';
  };
  const restore = (cell: string, text: string): Promise<void> =>
    queueAction(async () => (await restoreText(pageWork(), cell, text)) ?? 'Restored.');

  return (
    <>
      {hasStoragePerPage() && (
        <p>
          <b>This page can’t list, save or delete your work.</b> When the book is opened from a file, Firefox
          keeps each page’s work apart. Your programs are still on their pages. To take one along, press
          Tools, and then Download.
        </p>
      )}
      <ButtonsWithDeleteAll
        warning="This deletes all your programs and your progress in this browser. You can’t undo it, but you can open a saved file."
        onDelete={() => queueAction(deleteAll)}
      >
        <button type="button" class="main-button" onClick={() => queueAction(saveFile)}>
          Save as a file, with its history
        </button>
        <label class="open-file plain-button">
          Open a file <input type="file" accept="application/json,.json" onChange={open} />
        </label>
      </ButtonsWithDeleteAll>
      <p data-part="status" aria-live="polite" aria-atomic="true">
        {status}
      </p>
      {isServedByClassServer() && (
        <p>
          This address stops working after the class. To keep going at home, save your work, and{' '}
          <a href="../one-pod.zip" download="one-pod.zip">
            download the book
          </a>
          . If Chrome blocks the download because this address doesn’t use HTTPS, press Keep. Unzip the book,
          run <code>node serve.mjs</code> with Node.js {MIN_NODE_VERSION} or later, and open your file under
          “Your work”.
        </p>
      )}
      {contents && <WorkList contents={contents} places={places} onRestore={restore} />}
    </>
  );
}

async function saveFile(): Promise<string> {
  const { saveWorkFile } = await load(
    'the code that saves a file',
    () => import('../../widgets/cell/save-work-file.ts'),
  );
  const contents = await saveWorkFile();
  return `Saved: ${describeContents(contents)}.`;
}

async function addFile(file: File, places: CellPlaces): Promise<string> {
  const [work, { openWorkFile }] = [pageWork(), await loadWorkFileModule()];
  const contents = await openWorkFile(file);
  const notes = await importWork(work, contents, places);
  return (
    work.saveError ??
    [`Added ${describeContents(contents)}. Your work in this browser is still here, too.`, ...notes].join(' ')
  );
}

async function deleteAll(): Promise<string> {
  await deleteWork(pageWork());
  return 'Deleted.';
}

function describeContents({ revisions, solved, read, images = [] }: WorkInFile): string {
  const cells = new Set(revisions.map(({ cell }) => cell)).size;
  const keys = solved.map(({ cell }) => cell);
  const [goals, questions] = [countOfKind(keys, 'goal'), countOfKind(keys, 'question')];
  return [
    `${formatCount(revisions.length, 'version')} of ${formatCount(cells, 'program')}`,
    images.length > 0 && formatCount(images.length, 'image'),
    formatCount(solved.length - goals - questions, 'solved exercise'),
    goals > 0 && `${formatCount(goals, 'goal')} reached`,
    questions > 0 && `${formatCount(questions, 'question')} answered`,
    `${formatCount(read.length, 'step')} read`,
  ]
    .filter(Boolean)
    .join(', ');
}
