/** The shapes for the API server (a tower) and an etcd member (disks). Each has its base at the origin. */
import { Drum, repeatPath, Shadow } from './block.tsx';
import { memo } from './memo.tsx';
import { onGround, type Point, pathThrough } from './projection.ts';
import type { Tone } from './tone.ts';

export const SERVER_RADIUS = 64;
export const SERVER_HEIGHT = 133;
export const DISKS_HEIGHT = 50;

/**
 * Returns the path of a door or window. `middle` and `half` (its half width) are degrees around the tower.
 */
function arch(middle: number, half: number, z: number, height: number): string {
  const onWall = (degrees: number, above: number): Point => {
    const angle = (degrees * Math.PI) / 180;
    return [SERVER_RADIUS * Math.cos(angle), SERVER_RADIUS * Math.sin(angle), z + above];
  };
  const top = Array.from({ length: 9 }, (_, step) =>
    onWall(middle - half * Math.cos((step * Math.PI) / 8), height + half * Math.sin((step * Math.PI) / 8)),
  );
  return `${pathThrough([onWall(middle - half, 0), ...top, onWall(middle + half, 0), onWall(middle, 0)])}Z`;
}

/** Draws the API server's tower. Its door is on the left, and starts at the height `sill`. */
export const ServerTower = memo<{ sill?: number; tone?: Tone }>(({ sill = 0, tone = 'server' }) => (
  <g data-tone={tone}>
    <Drum at={[0, 0, 0]} radius={SERVER_RADIUS} height={104} />
    <path d={arch(180, 26, sill, 40)} fill="var(--deep)" />
    <path d={repeatPath(4, (window) => arch(58 + window * 20, 4.5, 66, 17))} fill="var(--body-top)" />
    <Drum at={[0, 0, 104]} radius={69} height={8} />
    <Drum at={[0, 0, 112]} radius={48} height={12} />
    <Drum at={[0, 0, 124]} radius={26} height={9} />
  </g>
));

/** Draws an etcd member as a stack of disks, 64 SVG units wide. */
export const Disks = memo<{ tone?: Tone }>(({ tone = 'server' }) => (
  <g data-tone={tone}>
    <Shadow at={[-32, -32, 0]} of={[64, 61, 32]} length={12} />
    {[0, 18, 36].map((z) => (
      <Drum key={z} at={[0, 0, z]} radius={32} height={14} />
    ))}
    <g transform={onGround([0, 0, DISKS_HEIGHT])}>
      <circle r="21" fill="none" stroke="var(--body-front)" stroke-width="1.2" />
      <circle r="6" fill="var(--body-left)" />
    </g>
  </g>
));
