/** Draws runc's search for the program: the folders in `$PATH` get a check mark or a cross, one by one. */
import type { ComponentChildren } from 'preact';
import { between } from '../../../clock/motion.ts';
import { Box, PassOrFail } from '../../kit/basic-shapes.tsx';
import { At } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import type { Facts } from './facts.ts';

export const SEARCH_WIDTH = 168;
const PITCH = 20;
const MAX_FOLDERS = 6;

/** Draws the list of folders. The middle of its top edge is the origin. */
export function PathSearch({ facts, searched }: { facts: Facts; searched: number }): ComponentChildren {
  const { folders, foundIn, program } = facts;
  const last = foundIn === undefined ? folders.length - 1 : folders.indexOf(foundIn);
  const first = Math.max(0, last + 1 - MAX_FOLDERS);
  const rows = folders.slice(first, first + MAX_FOLDERS);
  const tried = last + 1 - first;
  const height = (rows.length + 1) * PITCH + 12;
  return (
    <>
      <At spot={[0, height / 2]}>
        <Box tone="runtime" width={SEARCH_WIDTH} height={height} fill="var(--card)" stroke="var(--solid)" />
      </At>
      <Text y={15} color="var(--ink)" width={SEARCH_WIDTH - 8} isCode isBold>
        {`${program} in $PATH?`}
      </Text>
      {rows.map((folder, row) => (
        <At key={row} spot={[0, 17 + (row + 1) * PITCH]}>
          <Text x={8 - SEARCH_WIDTH / 2} anchor="start" width={SEARCH_WIDTH - 34} isCode>
            {folder}
          </Text>
          <At spot={[SEARCH_WIDTH / 2 - 15, 0]} scale={row < tried ? 0.75 : 0}>
            <PassOrFail isGood={folder === foundIn} shown={between(searched * tried, row, row + 1)} />
          </At>
        </At>
      ))}
    </>
  );
}
