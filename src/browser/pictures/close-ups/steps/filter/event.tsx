/**
 * Draws the FailedScheduling event as a sheet of paper. Each rejection reason flies in from the column (lane)
 * of a node that it applies to.
 */
import type { ComponentChildren } from 'preact';
import { eased } from '../../../clock/motion.ts';
import { Box, Sheet } from '../../kit/basic-shapes.tsx';
import { At, pointOnArc, type Spot } from '../../kit/place.tsx';
import { LINE_HEIGHT, Text, widthOf, wrapText } from '../../kit/text.tsx';
import { countNodes, type Facts, type FilterLane } from './facts.ts';

const MIN_LINES = 4;
/** The maximum number of wrapped lines per reason or error. The sheet grows upward to fit them. */
const MAX_LINES = 18;

/** Short replacements for the longest rejection reasons, by plugin. */
const shortReasons: ReadonlyMap<string, string> = new Map([
  ['NodeUnschedulable', 'unschedulable'],
  ['TaintToleration', 'untolerated taint(s)'],
  ['NodeAffinity', 'wrong affinity/selector'],
]);

interface Line {
  readonly text: string;
  readonly from: readonly FilterLane[];
}

/** Returns one line per reason, with its node count. They're sorted as strings, like in the real event. */
function linesOf({ lanes, event }: Facts): Line[] {
  const reasons = lanes.flatMap((lane) => lane.reasons.map((reason) => ({ ...reason, lane })));
  return [...new Set(reasons.map(({ text }) => text))]
    .map((text) => {
      const same = reasons.filter((reason) => reason.text === text);
      const count = same.reduce((sum, reason) => sum + reason.count, 0);
      const from = same.map(({ lane }) => lane);
      return {
        order: `${count} ${text}`,
        // The real event has no count if a PreFilter plugin rejected the Pod before any node was filtered.
        text: event === undefined ? text : `${count} ${shortReasons.get(from[0]?.stoppedBy ?? '') ?? text}`,
        from,
      };
    })
    .sort((a, b) => (a.order < b.order ? -1 : 1));
}

interface EventProps {
  readonly facts: Facts;
  /** The middle of the sheet's bottom edge. */
  readonly spot: Spot;
  readonly width: number;
  readonly written: number;
  /** Returns the position that a lane's reason flies in from. Pass undefined for a plugin's error. */
  sourceOf(lane: FilterLane | undefined): Spot;
}

export function FailedEvent({ facts, spot, width, written, sourceOf }: EventProps): ComponentChildren {
  const { failure } = facts;
  // Cut the part of the error that says what the plugin should have returned, because the card shows it.
  const lines = (
    failure ? [{ text: failure.error.replace(/, but it has to .*/s, ''), from: [] }] : linesOf(facts)
  ).flatMap(({ text, from }) => wrapText(text, width - 16, MAX_LINES).map((part) => ({ text: part, from })));
  const height = (Math.max(MIN_LINES, lines.length) + 1) * LINE_HEIGHT + 8;
  const [left, top] = [spot[0] - width / 2, spot[1] - height];
  return (
    <>
      <At spot={[left, top + (height + 12) * (1 - eased(written, 0, 0.25))]} opacity={written > 0 ? 1 : 0}>
        <Sheet width={width} height={height} />
        <Text x={10} y={12} anchor="start" color="var(--ink)" isBold>
          {failure ? 'FailedScheduling' : `0/${countNodes(facts)} nodes are available`}
        </Text>
      </At>
      {lines.map(({ text, from }, row) => {
        const flown = eased(written - (0.4 * row) / lines.length, 0.2, 0.6);
        const [x, y] = sourceOf(from[0]);
        const destination: Spot = [left + 10, top + 12 + (row + 1) * LINE_HEIGHT];
        const length = Math.min(widthOf(text), width - 16);
        return (
          <At
            key={row}
            spot={pointOnArc(
              [Math.max(left, Math.min(x - length / 2, left + width - length)), y],
              destination,
              flown,
            )}
            opacity={Math.min(1, 6 * flown)}
          >
            <At spot={[length / 2, 0]} opacity={Math.min(1, 8 * (1 - flown))}>
              <Box
                tone="bad"
                width={length + 16}
                height={22}
                radius={4}
                fill="var(--card)"
                stroke="var(--solid)"
              />
            </At>
            <Text anchor="start" tone="bad" width={width - 16}>
              {text}
            </Text>
          </At>
        );
      })}
    </>
  );
}
