/** The cluster picture's legend, which explains that pipes are watches and roads are writes. */
import type { ComponentChildren } from 'preact';
import { Line } from '../shapes/block.tsx';
import { Document, Slip } from '../shapes/document.tsx';
import { memo } from '../shapes/memo.tsx';
import type { ScreenPoint } from '../shapes/projection.ts';

export const legendSizeOf = (isSmall: boolean): ScreenPoint => (isSmall ? [330, 26] : [296, 64]);

/** Draws the legend. Its two entries are stacked, or side by side if `isSmall`. */
export const Legend = memo<{ x: number; y: number; isSmall: boolean }>(({ x, y, isSmall }) => {
  const renderLabel = (name: string, more: string): ComponentChildren => (
    <text x={isSmall ? 54 : 80} y="4.5" font-size={isSmall ? 13 : 14} fill="var(--ink-soft)">
      <tspan font-weight="600" fill="var(--ink)">
        {name}
      </tspan>
      {!isSmall && `. ${more}.`}
    </text>
  );
  const scale = isSmall ? 'scale(.7)' : undefined;
  return (
    <g transform={`translate(${x} ${y + (isSmall ? 18 : 24)})`}>
      <g data-tone="kubelet" transform={scale}>
        <Line d="M6 0H64" color="var(--solid)" width={12} />
        <Line d="M6-.6H64" color="var(--mid)" width={8.4} />
        <path d="M10-3.4 16-.4 10 2.6ZM54-3.4 60-.4 54 2.6Z" fill="var(--accent)" />
        <g transform="translate(35) scale(.46)">
          <Document bars={['kubectl', 'kubectl', 'server', 'server', 'server']} isCopy />
        </g>
      </g>
      {renderLabel('Pipes are watches', 'Copies go out')}
      <g transform={isSmall ? 'translate(172)' : 'translate(0 32)'}>
        <g data-tone="scheduler" transform={scale}>
          <rect y="-6" width="70" height="12" rx="2" fill="var(--solid)" />
          <Line d="M11-3 8 0l3 3M62-3 59 0l3 3" color="var(--paper)" width={1.7} />
          <g transform="translate(35 1) scale(.7)">
            <Slip tone="scheduler" />
          </g>
        </g>
        {renderLabel('Roads are writes', 'Changes come in')}
      </g>
    </g>
  );
});
