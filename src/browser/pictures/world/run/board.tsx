import { memo } from '../../shapes/memo.tsx';
import { Process } from '../../shapes/process.tsx';
import type { BoardRow } from './census.ts';

/** The dimensions of the `Board` overlay, in px. Keep them in sync with world.css. */
export const BOARD = { width: 290, row: 21, padding: 24 };

/**
 * Lists workloads, PodDisruptionBudgets and Services over the cluster picture. A workload's letter also marks
 * its Pods in the picture.
 */
export const Board = memo<{
  rows: readonly BoardRow[];
  letters: readonly (string | undefined)[];
  most: number;
}>(({ rows, letters, most }) => {
  const shown = rows.length > most ? rows.slice(0, most - 1) : rows;
  return (
    <ul class="world-board">
      {shown.map(({ uid, kind, name, says, isBad, isChild, isOld }, row) => (
        <li key={uid} data-tone={isBad ? 'bad' : 'quiet'} data-child={isChild ? '' : undefined}>
          {letters[row] && (
            <svg viewBox="-9 -18 18 18" role="img" aria-label={`Pods marked ${letters[row]}`}>
              <Process tone="good" radius={9} letter={letters[row]} isPale={isOld} />
            </svg>
          )}
          <span title={name}>
            {isOld ? `old ${kind}` : kind} {!isChild && <b>{name}</b>}
          </span>
          <span>{says}</span>
        </li>
      ))}
      {shown !== rows && <li>and {rows.length - shown.length} more</li>}
    </ul>
  );
});
