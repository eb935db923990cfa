/** Draws placed callouts, in the style of the story's labels. */
import { memo } from '../../shapes/memo.tsx';
import { rounded } from '../../shapes/projection.ts';
import { LINE_HEIGHT, leaderEndOf, PADDING, type PlacedCallout } from './place-callouts.ts';

const SHORTEST_LEADER_PX = 9;

/** Draws the line from a callout to the thing that it labels. */
export const CalloutLeader = memo<PlacedCallout>(({ anchor, box, tone, isHeading }) => {
  if (isHeading) return null;
  const [x, y] = [Math.round(anchor[0]), Math.round(anchor[1])];
  const [toX, toY] = leaderEndOf([x, y], box);
  if (Math.hypot(toX - x, toY - y) < SHORTEST_LEADER_PX) return null;
  return (
    <g data-tone={tone}>
      <path d={`M${x} ${y} ${toX} ${toY}`} stroke="var(--accent)" stroke-width="1.25" />
      <circle cx={x} cy={y} r="3" fill="var(--accent)" stroke="var(--paper)" />
    </g>
  );
});

export const CalloutBox = memo<PlacedCallout & { fontSize: number }>((callout) => {
  const { title, notes = [], rows = [], tone, isLoud, file, box, columns, fontSize } = callout;
  const width = box.right - box.left;
  const topOf = (line: number): number => Math.round((PADDING / 2 + line * LINE_HEIGHT) * fontSize);
  const baselineOf = (line: number): number => topOf(line + 0.76);
  const alignment = rows.length ? { x: columns[0] } : { x: width / 2, 'text-anchor': 'middle' };
  return (
    <g
      class="world-callout"
      data-tone={tone}
      data-loud={isLoud ? '' : undefined}
      data-quiet={callout.isQuiet ? '' : undefined}
      transform={`translate(${box.left} ${box.top})`}
    >
      <rect width={width} height={box.bottom - box.top} rx="7" />
      <text {...alignment} y={baselineOf(0)} data-file={file}>
        <tspan class="world-callout-name">{title}</tspan>
      </text>
      {notes.map((note, index) => (
        <text key={index} {...alignment} y={baselineOf(index + 1)}>
          {note}
        </text>
      ))}
      {rows.map(({ cells, tone, isCurrent }, index) => (
        <g key={index} data-tone={tone}>
          {isCurrent && (
            <rect
              x="3"
              y={topOf(notes.length + index + 1)}
              width={width - 6}
              height={rounded(LINE_HEIGHT * fontSize)}
              rx="4"
              fill="var(--tint)"
            />
          )}
          {cells.map((cell, column) => (
            <text key={column} x={columns[column]} y={baselineOf(notes.length + index + 1)}>
              {cell}
            </text>
          ))}
        </g>
      ))}
    </g>
  );
});
