/**
 * Draws the objects that a controller has read, as a row of slots. A red slot marks a missing or surplus
 * object.
 */
import type { ComponentChildren } from 'preact';
import { eased } from '../../../clock/motion.ts';
import { Document } from '../../../shapes/document.tsx';
import type { Tone } from '../../../shapes/tone.ts';
import type { DrawingProps } from '../../close-up.ts';
import { Box, ErrorBox, PassOrFail } from '../../kit/basic-shapes.tsx';
import { At, pointOnArc, type Spot } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import type { Facts } from './facts.ts';
import type { Finding } from './turn.ts';

const SLOTS_MAX = 4;
const READS_MAX = 2;
const FLOOR = 218;

interface Slot {
  readonly isFilled: boolean;
  readonly name?: string;
  readonly pod?: string | undefined;
  /** Whether the slot holds a Pod beyond the desired number of replicas. */
  readonly isExtra?: boolean;
}

/**
 * Returns one slot for each desired or existing Pod, or for each lookup. With too many Pods, it returns the
 * last slots, which show the mismatch.
 */
function slotsOf({ count, reads = [] }: Omit<Finding, 'changes'>): Slot[] {
  if (!count)
    return reads.slice(0, READS_MAX).map(({ kind, found }) => ({ isFilled: found > 0, name: kind }));
  return Array.from({ length: Math.max(count.wanted, count.found.length) }, (_, index) => ({
    isFilled: index < count.found.length,
    pod: count.found[index],
    isExtra: index >= count.wanted,
  })).slice(-SLOTS_MAX);
}

interface Props extends Pick<DrawingProps<Facts>, 'facts' | 'progress'> {
  /** The top of the controller's tower, from which objects fly to their slots. */
  readonly roof: Spot;
  readonly bars: readonly Tone[];
  /** The line colors for the icons of objects that the controller created. `bars` is for the others. */
  readonly newBars: readonly Tone[];
}

export function Desk({ facts, progress, roof, bars, newBars }: Props): ComponentChildren {
  const { count, failure, next } = facts;
  const read = Math.max(progress('Count'), progress('Read'));
  const again = eased(progress('Again'), 0.65, 0.95);
  const slots = slotsOf(facts);
  const later = next ? slotsOf(next) : slots;
  const found = (again > 0.9 ? next?.count : count)?.found.length;
  if (failure)
    return (
      <At spot={pointOnArc(roof, [roof[0], 222], eased(read, 0.3, 0.8))} opacity={eased(read, 0.3, 0.6)}>
        <ErrorBox width={300}>{failure.error}</ErrorBox>
      </At>
    );
  return (
    <At opacity={eased(read, 0.2, 0.4)}>
      {slots.map(({ isFilled, isExtra, name, pod }, index) => {
        const spot: Spot = [roof[0] + (index - (slots.length - 1) / 2) * (count ? 54 : 90), FLOOR];
        const isOld = isFilled && !facts.items.some((item) => item.name === pod && item.isReplacement);
        const isFilledLater = later[index]?.isFilled ?? false;
        const arrived = isFilled ? eased(read, 0.4, 0.8) : isFilledLater ? again : 0;
        const isWrong = (isExtra || !isFilled) && read > 0.8 && (again < 0.9 || isFilled === isFilledLater);
        return (
          <g key={index}>
            <At spot={[spot[0], FLOOR - 26]}>
              <Box
                tone={isWrong ? 'bad' : isFilled ? 'quiet' : 'good'}
                width={47}
                height={61}
                radius={5}
                fill={read > 0.8 && (isWrong || !isFilled) ? undefined : 'none'}
                stroke="var(--solid)"
                isDashed
              />
              {isWrong && !isFilled && (
                <Text tone="bad" size={26} isBold>
                  ?
                </Text>
              )}
              {name && (
                <Text y={-43} width={86}>
                  {name}
                </Text>
              )}
            </At>
            <At
              spot={pointOnArc(roof, spot, arrived, 14)}
              scale={0.6 + 0.4 * arrived}
              opacity={Math.min(4 * arrived, isFilledLater ? 1 : 1 - again)}
            >
              <Document bars={isOld ? bars : newBars} isCopy />
            </At>
          </g>
        );
      })}
      {count && (
        <At spot={[roof[0], 148]}>
          <Text
            size={17}
            color="var(--ink)"
            isBold
          >{`wants ${count.wanted}, ${facts.isOwn ? 'has' : 'finds'} ${read > 0.8 ? found : '…'}`}</Text>
          <At spot={[78, 0]} opacity={found === count.wanted ? 1 : 0}>
            <PassOrFail isGood shown={eased(progress('Again'), 0.9, 1)} />
          </At>
        </At>
      )}
    </At>
  );
}
