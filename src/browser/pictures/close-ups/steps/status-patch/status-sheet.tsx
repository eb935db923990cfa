/** The stored Pod, seen close up: kubectl's columns, the patches so far, and a winch for Ready. */
import type { ComponentChildren } from 'preact';
import { Line } from '../../../shapes/block.tsx';
import { Slip } from '../../../shapes/document.tsx';
import { At, type Spot } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { PassOrFail, Sheet } from '../../kit/things.tsx';
import type { Version } from './facts.ts';

export const SHEET_WIDTH = 232;
const SHEET_HEIGHT = 144;
const WINCH_RADIUS = 16;
const MAX_SLIPS = 4;
/** Where the rope leaves the winch. */
export const ROPE: Spot = [SHEET_WIDTH - 84, SHEET_HEIGHT - 24];

/** Where a patch lands, after so many others. */
export const slipAt = (index: number): Spot => [SHEET_WIDTH - 128 + 32 * Math.min(index, MAX_SLIPS - 1), 78];

interface StatusSheetProps {
  readonly gate: string | undefined;
  /** Those that have been written so far. */
  readonly versions: readonly Version[];
  /** How far the winch has turned. */
  readonly on: number;
}

export function StatusSheet({ gate, versions, on }: StatusSheetProps): ComponentChildren {
  const shown = versions.at(-1);
  const patches = versions.filter(({ tone }) => tone === 'kubelet').length;
  return (
    <>
      <Sheet width={SHEET_WIDTH} height={SHEET_HEIGHT} />
      <Text x={12} y={16} anchor="start" color="var(--ink)" isBold>
        Pod’s status
      </Text>
      <Text x={12} y={38} anchor="start" tone="kubectl" width={SHEET_WIDTH - 26} size={15} isCode isBold>
        {shown ? `${shown.ready} ${shown.status}` : ''}
      </Text>
      {patches > 0 && (
        <Text x={12} y={69} anchor="start" tone="kubelet">
          {patches === 1 ? '1 patch' : `${patches} patches`}
        </Text>
      )}
      {Array.from({ length: Math.min(patches, MAX_SLIPS) }, (_, index) => (
        <At key={index} spot={slipAt(index)} scale={0.7}>
          <Slip tone="kubelet" />
        </At>
      ))}
      {gate && (
        <>
          <Text x={12} y={92} anchor="start" tone="reader" width={SHEET_WIDTH - 44}>
            {gate}
          </Text>
          <At spot={[SHEET_WIDTH - 20, 92]} scale={0.8}>
            <PassOrFail isGood={shown?.conditions[gate] === true} />
          </At>
        </>
      )}
      {shown?.conditions['Ready'] !== undefined && (
        <At spot={[0, ROPE[1]]}>
          <Text x={12} anchor="start" tone="kubelet" size={26} isBold>
            Ready
          </Text>
          <Text x={ROPE[0] + 12} anchor="start" tone={on > 0.5 ? 'good' : 'quiet'} size={20} isBold>
            {on > 0.5 ? 'True' : 'False'}
          </Text>
          <At spot={[ROPE[0] - WINCH_RADIUS, 0]} turn={-200 * on}>
            <Winch isOn={on > 0.5} />
          </At>
        </At>
      )}
    </>
  );
}

const Winch = ({ isOn }: { isOn: boolean }): ComponentChildren => (
  <g data-tone={isOn ? 'good' : 'quiet'}>
    <circle r={WINCH_RADIUS} fill="var(--pen)" stroke="var(--ink)" stroke-width="2" />
    <Line d="M-11 0h22M-5.5-9.5l11 19M5.5-9.5l-11 19" color="#fff" width={2} />
    <circle r="4" fill="#fff" />
  </g>
);
