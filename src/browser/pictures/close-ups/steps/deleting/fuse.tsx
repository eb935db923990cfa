/**
 * Draws the grace period as a fuse that leads to the SIGKILL weight. The burned part is labeled with what the
 * time was spent on.
 */
import type { ComponentChildren } from 'preact';
import { eased, mix, pop } from '../../../clock/motion.ts';
import { Line, repeatPath } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import type { DrawingProps } from '../../close-up.ts';
import { At, Wire } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import { type Facts, formatWholeSeconds } from './facts.ts';

export const FUSE_Y = 42;
/**
 * The longest grace period that the controls offer. All periods up to this length are drawn at the same
 * scale.
 */
const SCALE_MS = 50_000;
const MARGIN = 22;

/** Returns the x coordinate for the time `at`, in milliseconds. `end` is the x of the fuse's end. */
function xOnFuse({ graceSeconds }: Facts, end: number, at: number): number {
  const grace = graceSeconds * 1000;
  return end + (Math.min(at - grace, 2000) * (end - MARGIN)) / Math.max(SCALE_MS, grace);
}

export function Fuse({
  facts,
  progress,
  end,
}: Pick<DrawingProps<Facts>, 'facts' | 'progress'> & { end: number }): ComponentChildren {
  const { graceSeconds, stop, killedAt, exit, goneAt, endAt, preStop, sidecar } = facts;
  const xOf = (at: number): number => xOnFuse(facts, end, at);
  const laid = eased(progress('Delete'), 0.4, 1);
  const signaled = stop?.at ?? 0;
  const hooked = signaled * eased(progress('Kubelet'), 0.4, 1);
  const now = mix(hooked, killedAt ?? exit?.at ?? goneAt ?? endAt, progress('Wait'));
  const isOut = eased(Math.max(progress('Kill'), progress('Exit'), progress('Remove')), 0, 0.3);
  const isUsed = stop?.effect === 'handled' && (facts.trap ?? 'running') === 'running';
  const hookLabel = preStop?.outcome === 'cut off' && hooked === signaled ? 'preStop cut off at' : 'preStop';
  const rope = `M${rounded(end)} ${FUSE_Y}H${rounded(Math.min(end, mix(end, xOf(now), laid)))}`;
  return (
    <At opacity={eased(laid, 0, 0.2)}>
      <g data-tone="server">
        <Line d={rope} color="var(--solid)" width={7} />
        <Line d={rope} color="var(--tint)" width={3} dashes="1 7" />
      </g>
      <BurnedSegment
        from={xOf(0)}
        to={xOf(hooked)}
        tone="kubelet"
        labelParts={preStop || sidecar ? [sidecar ? 'waiting' : hookLabel, formatWholeSeconds(hooked)] : []}
      />
      <BurnedSegment
        from={xOf(hooked)}
        to={xOf(now)}
        tone={isUsed ? 'good' : 'quiet'}
        labelParts={[isUsed ? 'handler' : 'idle', formatWholeSeconds(now - hooked)]}
      />
      <Text x={end + 24} y={FUSE_Y - 17} anchor="start" tone="server">
        grace period
      </Text>
      <Text x={end + 24} y={FUSE_Y + 2} anchor="start" tone="server" size={18} isBold>
        {formatWholeSeconds(graceSeconds * 1000)}
      </Text>
      <At spot={[xOf(now), FUSE_Y]} scale={pop(eased(laid, 0.8, 1)) * (1 - isOut)} turn={now / 40}>
        <g data-tone="bad">
          <path d={SPARK} fill="var(--solid)" />
          <circle r="4" fill="#fff" />
        </g>
      </At>
    </At>
  );
}

const SPARK = `M${repeatPath(16, (point) => {
  const [radius, angle] = [point % 2 ? 6 : 15, (point * Math.PI) / 8];
  return `${rounded(radius * Math.cos(angle))} ${rounded(radius * Math.sin(angle))} `;
})}Z`;

interface BurnedSegmentProps {
  readonly from: number;
  readonly to: number;
  readonly tone: Tone;
  /**
   * The parts of the label, such as `['preStop', '5 s']`. If they don't all fit, only the last one is shown.
   */
  readonly labelParts: readonly string[];
}

function BurnedSegment({ from, to, tone, labelParts }: BurnedSegmentProps): ComponentChildren {
  if (to - from < 4) return null;
  const label = [labelParts.join(' '), labelParts.at(-1) ?? ''].find(
    (text) => widthOf(text) <= to - from + 6,
  );
  return (
    <>
      <Wire
        way={[
          [from, FUSE_Y],
          [to, FUSE_Y],
        ]}
        tone={tone}
        width={4}
        isDashed={tone === 'quiet'}
      />
      {label && (
        <Text x={(from + to) / 2} y={FUSE_Y - 20} tone={tone}>
          {label}
        </Text>
      )}
    </>
  );
}
