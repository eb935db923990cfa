/** The stored Pod, seen close up: a lamp for each condition, and a winch for Ready. */
import type { ComponentChildren } from 'preact';
import { between } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { At, type Spot } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Box, PassOrFail, Sheet } from '../../kit/things.tsx';
import type { Version } from './facts.ts';

export const SHEET_WIDTH = 232;
export const SHEET_HEIGHT = 164;
const WINCH_RADIUS = 16;
/** Where the rope leaves the winch. */
export const ROPE: Spot = [SHEET_WIDTH - 84, SHEET_HEIGHT - 22];

/** The middle of a condition's line. */
export const lineOf = (types: readonly string[], type: string | undefined): number =>
  type === 'Ready' ? ROPE[1] : 44 + (Math.max(0, types.indexOf(type ?? '')) * 68) / (types.length - 2);

interface StatusSheetProps {
  readonly types: readonly string[];
  readonly before: Version | undefined;
  readonly version: Version | undefined;
  /** How far `version` has replaced the one before. */
  readonly written: number;
  /** How far the winch has turned. */
  readonly on: number;
}

export function StatusSheet({ types, before, version, written, on }: StatusSheetProps): ComponentChildren {
  const shown = written > 0 ? version : before;
  // A readiness gate counts as false until something sets its condition.
  const isThere = (type: string): boolean =>
    type in (shown?.conditions ?? {}) || shown?.conditions['Ready'] !== undefined;
  return (
    <>
      <Sheet width={SHEET_WIDTH} height={SHEET_HEIGHT} />
      <Text x={12} y={18} anchor="start" tone="kubectl" width={SHEET_WIDTH - 26} size={15} isCode isBold>
        {shown ? `${shown.ready} ${shown.status}` : ''}
      </Text>
      {types.filter(isThere).map((type) => {
        const tone = type === 'PodScheduled' ? 'scheduler' : type.includes('/') ? 'reader' : 'kubelet';
        const isReady = type === 'Ready';
        const isNew = (before?.conditions[type] ?? before?.conditions['Ready']) === undefined;
        return (
          <At key={type} spot={[0, lineOf(types, type)]} opacity={isNew ? between(written, 0, 0.5) : 1}>
            {shown?.changed.includes(type) && (
              <At spot={[SHEET_WIDTH / 2, 0]}>
                <Box
                  tone={shown.tone}
                  width={SHEET_WIDTH - 10}
                  height={isReady ? 34 : 20}
                  radius={5}
                  fill="var(--wash)"
                />
              </At>
            )}
            <Text
              x={12}
              anchor="start"
              tone={tone}
              size={isReady ? 26 : 14}
              width={SHEET_WIDTH - 44}
              isBold={isReady}
            >
              {type}
            </Text>
            {isReady ? (
              <>
                <Text x={ROPE[0] + 12} anchor="start" tone={on > 0.5 ? 'good' : 'quiet'} size={20} isBold>
                  {on > 0.5 ? 'True' : 'False'}
                </Text>
                <At spot={[ROPE[0] - WINCH_RADIUS, 0]} turn={-200 * on}>
                  <Winch isOn={on > 0.5} />
                </At>
              </>
            ) : (
              <At spot={[SHEET_WIDTH - 20, 0]} scale={0.8}>
                <circle r="9" fill="none" data-tone="quiet" stroke="var(--solid)" stroke-width="2" />
                {shown?.conditions[type] && (
                  <PassOrFail isGood shown={before?.conditions[type] ? 1 : written} />
                )}
              </At>
            )}
          </At>
        );
      })}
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
