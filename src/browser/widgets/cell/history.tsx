/**
 * Lists a program's saved versions, newest first. The reader can compare one with the current text, or
 * restore it.
 */
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { type Revision, type RevisionReason, revisionKeyOf } from '../../state/saved-work/revision.ts';
import type { Cell } from './cell.ts';
import { Diff } from './diff.tsx';
import { formatTimestamp } from './draft-notices.ts';

const reasons: Readonly<Record<RevisionReason, string>> = {
  typed: 'edited',
  reset: 'reset to the original',
  solution: 'from the book',
  undone: 'after an undo',
  restored: 'restored',
  link: 'from a link',
};

export function History({ cell }: { readonly cell: Cell }): VNode | null {
  const [compared, setCompared] = useState<Revision>();
  const revisions = cell.draft.history.value.toReversed();
  if (cell.draft.isOpening.value) return null;
  if (revisions.length === 0)
    return <p>You haven’t changed this program yet. When you do, every version is saved here.</p>;
  const restore = ({ text, reason, at }: Revision): void => {
    setCompared(undefined);
    cell.write(reason === 'reset' ? cell.source.original : text, 'restored');
    cell.showStatusText(`Restored the version from ${formatTimestamp(at)}`, 'done');
  };
  return (
    <ol class="history">
      {revisions.map((revision) => {
        const time = formatTimestamp(revision.at);
        return (
          <li key={revisionKeyOf(revision)}>
            <span>
              {time}, {reasons[revision.reason]}
            </span>
            {revision.text === cell.text.value ? (
              <em>current version</em>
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
                  onClick={() => restore(revision)}
                >
                  Restore
                </button>
              </>
            )}
            {revision === compared && (
              <Diff
                cell={cell}
                original={cell.text.value}
                modified={revision.text}
                label={`This version, and the one from ${time}`}
              />
            )}
          </li>
        );
      })}
    </ol>
  );
}
