/** Draws the two container lists that the kubelet's PLEG compares, and the event that results. */

import type { ComponentChildren } from 'preact';
import { Line } from '../../../shapes/block.tsx';
import { memo } from '../../../shapes/memo.tsx';
import { Sheet } from '../../kit/basic-shapes.tsx';
import { At, type Spot } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import { EDGE, Label } from '../node/labels.tsx';
import { Outline } from '../node/stage.tsx';

/**
 * The text for each state: the last list, the new list, and their difference. `*` is the container's name.
 */
const findings = {
  unchecked: ['no *', undefined, undefined],
  started: ['no *', '* running', 'ContainerStarted'],
  restarted: ['no new *', '* running', 'ContainerStarted'],
  running: ['* running', '* running', 'no difference'],
  unnoticed: ['* running', undefined, undefined],
  died: ['* running', '* exited', 'ContainerDied'],
  exited: ['* exited', '* exited', 'no difference'],
} as const;

export type PlegFinding = keyof typeof findings;

/** Draws both lists and their difference: as a column in a wide drawing, and as a row in a narrow one. */
export const PlegLists = memo<{ container: string; found: PlegFinding; isWide: boolean }>(
  ({ container, found, isWide }) => {
    const [before, now, difference] = findings[found];
    const isSame = before === now;
    const width = isWide ? 124 : 102;
    const list = (title: string, entry: string | undefined, spot: Spot): ComponentChildren => (
      <At spot={spot}>
        {entry ? <Sheet width={width} height={44} /> : <Outline d={`M0 0h${width}v44H0Z`} />}
        <Text x={6} y={13} anchor="start" tone="kubelet" isBold>
          {title}
        </Text>
        <Text x={6} y={31} anchor="start" color={entry && 'var(--ink)'}>
          {entry ? formatEntry(entry, container, width - 10) : 'not here yet'}
        </Text>
      </At>
    );
    return (
      <>
        {list('last list', before, isWide ? [10, 84] : [EDGE, 220])}
        {list('new list', now, isWide ? [10, 152] : [124, 220])}
        {difference && (
          <>
            <Label
              at={isWide ? [72, 220] : [294, 242]}
              title={difference}
              tone={isSame ? 'quiet' : 'kubelet'}
              isMain={!isSame}
            />
            <At spot={isWide ? [72, 141] : [115, 242]}>
              <Line d={`M-5-3H5M-5 3H5${isSame ? '' : 'M3-7-3 7'}`} color="var(--ink)" width={2} />
            </At>
          </>
        )}
      </>
    );
  },
);

/** Puts the container's name into an entry, or leaves it out if it doesn't fit. */
function formatEntry(entry: string, container: string, room: number): string {
  const whole = entry.replace('*', () => container);
  return widthOf(whole) <= room ? whole : entry.replace('* ', '').replace('*', 'entry');
}
