/**
 * Lists the saved versions of a card's files, newest first. The reader can compare one with the current text, or
 * restore it. The files that only other pages show, such as later chapters', are left alone.
 */
import { formatList } from '@one-pod/simulator/display/listed.ts';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { changedFiles } from '../../state/saved-work/file-edits.ts';
import { replacementNameOf, withFilesFrom } from '../../state/saved-work/replacement.ts';
import { type Revision, revisionKeyOf, savedTextOf } from '../../state/saved-work/revision.ts';
import type { Cell } from './cell.ts';
import { Diff } from './diff.tsx';
import { formatTimestamp } from './draft-notices.ts';
import { fileNameOf, firstFileOf } from './source.ts';

export interface SavedVersion {
  readonly revision: Revision;
  /** The card's text after a restore. */
  readonly text: string;
  /** The files that a restore would change, as the reader knows them. */
  readonly files: readonly string[];
}

/** Lists the revisions that changed one of the card's own files, newest first. */
export function listVersions({ draft, source }: Cell): SavedVersion[] {
  const { key, original, hiddenFile } = source;
  const history = draft.history.value;
  const now = draft.text.value;
  const textOf = (revision: Revision | undefined): string => savedTextOf(revision) ?? original;
  const differing = (a: string, b: string): string[] =>
    changedFiles(key, a, b).filter((name) => draft.uses(name));
  const labelOf = (name: string): string =>
    name === hiddenFile ? 'your commands' : name || fileNameOf(firstFileOf(source));
  return history
    .filter((revision, at) => differing(textOf(history[at - 1]), textOf(revision)).length > 0)
    .map((revision) => {
      const names = differing(now, textOf(revision));
      return { revision, text: withFilesFrom(key, now, textOf(revision), names), files: names.map(labelOf) };
    })
    .toReversed();
}

function describeCause(revision: Revision): string {
  if (revision.reason === 'typed') return 'edited';
  return `after the ${replacementNameOf(revision) ?? 'undo'}`;
}

export function History({ cell }: { readonly cell: Cell }): VNode | null {
  const [compared, setCompared] = useState<Revision>();
  const versions = listVersions(cell);
  if (cell.draft.isOpening.value) return null;
  if (versions.length === 0)
    return <p>You haven’t changed this program yet. When you do, every version is saved here.</p>;
  const restore = (text: string): void => {
    setCompared(undefined);
    cell.replace('restore', text);
  };
  return (
    <ol class="history">
      {versions.map(({ revision, text, files }, index) => {
        const time = formatTimestamp(revision.at);
        return (
          <li key={revisionKeyOf(revision)}>
            <span>
              {time}, {describeCause(revision)}
              {files.length > 0 && `. Restore would change ${formatList(files, 'and', files.length)}.`}
            </span>
            {files.length === 0 ? (
              <em>{index === 0 ? 'current version' : 'same as now'}</em>
            ) : (
              <>
                <button
                  type="button"
                  aria-label={`Compare the version from ${time} with this one`}
                  onClick={() => setCompared(revision)}
                >
                  Compare
                </button>
                <button
                  type="button"
                  aria-label={`Restore the version from ${time}`}
                  onClick={() => restore(text)}
                >
                  Restore
                </button>
              </>
            )}
            {revision === compared && (
              <Diff
                cell={cell}
                original={cell.text.value}
                modified={text}
                label={`This version, and the one from ${time}`}
              />
            )}
          </li>
        );
      })}
    </ol>
  );
}
