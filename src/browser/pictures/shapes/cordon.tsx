import { Line } from './block.tsx';
import { memo } from './memo.tsx';
import { type Point, pathThrough, shifted } from './projection.ts';

/** A fence of striped tape around a node that takes no new Pods. */
export const Cordon = memo<{ at: Point; width: number; depth: number }>(({ at, width, depth }) => {
  const height = Math.min(44, width / 3);
  const corners = [shifted(at, 0, 0), shifted(at, 0, depth), shifted(at, width, depth)];
  const tape = pathThrough(corners.map((corner) => shifted(corner, 0, 0, height * 0.62)));
  return (
    <g data-tone="bad">
      <path d={tape} fill="none" stroke="#fff" stroke-width={height / 5} />
      <path
        d={tape}
        fill="none"
        stroke="var(--pen)"
        stroke-width={height / 5}
        stroke-dasharray={height / 3}
      />
      <Line
        d={corners.map((corner) => pathThrough([corner, shifted(corner, 0, 0, height)])).join('')}
        color="var(--accent)"
        width={height / 8}
      />
    </g>
  );
});
