/** Draws etcd as one stack of disks per member, connected only to the API server. */
import { pop } from '../../clock/motion.ts';
import { Block, Line, Shadow } from '../../shapes/block.tsx';
import { Disks } from '../../shapes/buildings.tsx';
import { memo } from '../../shapes/memo.tsx';
import { Badge } from '../../shapes/process.tsx';
import { facing, type Point, pathThrough } from '../../shapes/projection.ts';
import { DECK, ETCD, TOWER, TOWER_RADIUS } from '../layout.ts';

/** Returns the spacing of the members, which also sets their size. More than three shrink to fit. */
const pitchOf = (members: number): number => Math.min(76, 228 / members);
const memberAt = (member: number, members: number): number => (member - (members - 1) / 2) * pitchOf(members);

/** Returns the position of a member's check mark, in the middle of its front. */
export const diskAt = (member: number, members: number): Point => [
  ETCD - 20,
  memberAt(member, members) + 26,
  DECK + 25,
];

export const Etcd = memo<{ isOff: readonly boolean[] }>(({ isOff }) => {
  const members = isOff.length;
  const half = -memberAt(0, members) + 50;
  const link = TOWER + TOWER_RADIUS - 14;
  const wires =
    pathThrough([
      [link, 0, DECK],
      [ETCD, 0, DECK],
    ]) +
    pathThrough([
      [ETCD, 50 - half, DECK],
      [ETCD, half - 50, DECK],
    ]);
  return (
    <g data-tone="server">
      <Shadow at={[ETCD - 54, -half, 0]} of={[108, 2 * half, 54]} length={8} />
      <Block material="base" at={[link, -19, 0]} size={[140, 38, DECK - 2]} radius={2} />
      <Block material="base" at={[ETCD - 54, -half, 0]} size={[108, 2 * half, DECK]} radius={54} />
      <Line d={wires} color="var(--solid)" width={5} />
      {Array.from({ length: members }, (_, member) => (
        <g key={member} transform={facing([ETCD, memberAt(member, members), DECK], pitchOf(members) / 76)}>
          <Disks tone={isOff[member] ? 'quiet' : 'server'} />
        </g>
      ))}
    </g>
  );
});

/** Draws a check mark on each member that has saved the write. `disks` has each mark's progress, 0 to 1. */
export const DiskTicks = memo<{ disks: readonly number[] }>(({ disks }) =>
  disks.map(
    (share, member) =>
      share > 0 && (
        <g key={member} transform={facing(diskAt(member, disks.length), 0.8 * pop(share))}>
          <Badge tone="good" mark="tick" />
        </g>
      ),
  ),
);
