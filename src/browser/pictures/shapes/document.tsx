/**
 * Flat shapes for the objects and messages that programs exchange. The origin is the middle of the bottom
 * edge.
 */
import { Line } from './block.tsx';
import { memo } from './memo.tsx';
import { rounded } from './projection.ts';
import type { Tone } from './tone.ts';

export const DOCUMENT_HEIGHT = 52;
export const SHEET = 'M-19-52H9L19-42V0H-19Z';
const BAR_LENGTHS = [12, 19, 15, 22, 16, 20, 13, 21, 17, 22, 15];

/**
 * Draws an API object as a sheet. Each bar stands for a few YAML lines, in the color of the component that
 * wrote them. A copy has a dashed edge.
 */
export const Document = memo<{ bars: readonly Tone[]; isCopy?: boolean }>(({ bars, isCopy }) => {
  const pitch = Math.min(5.6, 39 / bars.length);
  return (
    <>
      <path d={SHEET} fill="var(--shadow)" transform="translate(-2 2)" />
      <path
        d={SHEET}
        fill={isCopy ? 'var(--copy-sheet)' : '#fff'}
        stroke={isCopy ? 'var(--copy-edge)' : '#8b8fa0'}
        stroke-width={isCopy ? 1.3 : 0.7}
        stroke-dasharray={isCopy ? '3.4 2.6' : undefined}
        stroke-linejoin="round"
      />
      <path d="M9-52V-42H19Z" fill="#8b8fa0" fill-opacity=".45" />
      {[...new Set(bars)].map((tone) => (
        <g key={tone} data-tone={tone}>
          <Line
            d={bars
              .map((bar, row) =>
                bar === tone
                  ? `M-11.5 ${rounded(row * pitch - 42)}h${BAR_LENGTHS[row % BAR_LENGTHS.length]}`
                  : '',
              )
              .join('')}
            color={isCopy ? 'var(--solid)' : 'var(--pen)'}
            width={rounded(pitch * 0.6)}
          />
        </g>
      ))}
    </>
  );
});

/** Draws a slip of paper, which stands for a partial write, such as a patch, or for a short response. */
export const Slip = memo<{ tone: Tone }>(({ tone }) => (
  <g data-tone={tone}>
    <rect x="-23" y="-20" width="42" height="21" rx="3" fill="var(--shadow)" />
    <rect x="-21" y="-22" width="42" height="21" rx="3" fill="#fff" stroke="var(--pen)" stroke-width="1.5" />
    <rect x="-14" y="-14" width="28" height="5" rx="2.5" fill="var(--pen)" />
  </g>
));

/** Draws an envelope, which stands for a request. */
export const Envelope = memo<{ tone: Tone }>(({ tone }) => (
  <g data-tone={tone}>
    <rect x="-17" y="-24" width="34" height="23" rx="3" fill="var(--pen)" stroke="#fff" stroke-width="1.5" />
    <Line d="M-13-20 0-10 13-20" color="#fff" width={1.8} />
  </g>
));
