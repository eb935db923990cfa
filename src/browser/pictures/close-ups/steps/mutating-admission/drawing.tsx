/** Step 7's drawing: a Pod passes a row of admission plugins, above the YAML lines that each one adds. */

import type { ComponentChildren } from 'preact';
import { arrival, clamp, eased, track } from '../../../clock/motion.ts';
import { Document } from '../../../shapes/document.tsx';
import { type DrawingProps, HEIGHT, WIDE } from '../../close-up.ts';
import {
  CallPill,
  ErrorBox,
  errorBoxHeight,
  PassOrFail,
  Stamp,
  Station,
  UpcomingBox,
} from '../../kit/basic-shapes.tsx';
import { POD_BARS } from '../../kit/components.tsx';
import { Part } from '../../kit/part.tsx';
import { At, slot, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { describeMutation } from './change-names.ts';
import { type Facts, FIRST_MUTATOR_STOP } from './facts.ts';
import type { TrackedLine } from './line-history.ts';
import { ARRIVAL_FRACTION, PodSheet } from './pod-sheet.tsx';
import { hasBlockedPod, labelOf, secondRoundMutatorIndex, toneOf } from './stops.tsx';

const STATIONS = 32;
const CHANGES = 70;
const WAY = 98;
const SHEET = 116;

export function Drawing({ facts, time, progress, width, call }: DrawingProps<Facts>): ComponentChildren {
  const { pod, mutators, lines, hasSecondRound, rejection, invalid } = facts;
  const count = mutators.length + 1;
  const [left, right] = width === WIDE ? [8, width - 8] : [2, width - 2];
  const xOf = (stop: number): number => slot(stop - 1, count, left, right);
  const stationStops = Array.from({ length: count }, (_, index) => index + 1);
  const again = xOf(FIRST_MUTATOR_STOP + secondRoundMutatorIndex(facts));
  const way = [16, ...stationStops.map(xOf), ...(hasSecondRound ? [again] : []), width - 18];
  const x = track(time, way, 0, ARRIVAL_FRACTION);
  const repeater = mutators[secondRoundMutatorIndex(facts)];
  const refused = mutators.findIndex(hasBlockedPod);
  const secondRoundResult =
    refused >= 0 ? repeater?.outcome : repeater && describeMutation(repeater, 1)?.word;
  const end = hasSecondRound ? count + 1 : FIRST_MUTATOR_STOP + refused;
  const rejected = eased(
    rejection !== undefined ? arrival(time, end) : invalid ? progress('Done') : 0,
    0.6,
    1,
  );
  const reason = rejection ?? invalid ?? '';
  const authorOf = ({ author }: TrackedLine): string => {
    const mutator = mutators.find(({ name }) => name === author);
    return mutator ? labelOf(mutator, facts) : author;
  };

  return (
    <>
      <Wire
        way={[
          [8, WAY],
          [width - 8, WAY],
        ]}
        tone="server"
        isPale
        hasArrow
      />
      {stationStops.map((stop) => {
        const mutator = mutators[stop - FIRST_MUTATOR_STOP];
        const isRefusing = mutator && hasBlockedPod(mutator) && arrival(time, end) > ARRIVAL_FRACTION;
        const tone = isRefusing ? 'bad' : mutator ? toneOf(mutator) : 'quiet';
        const size = { width: (right - left) / count - (width === WIDE ? 6 : 2), height: 52 };
        if (arrival(time, stop) === 0)
          return (
            <At key={stop} spot={[xOf(stop), STATIONS]}>
              <UpcomingBox tone={tone} {...size} />
            </At>
          );
        return (
          <g key={stop}>
            <At spot={[xOf(stop), STATIONS]}>
              <Part name={mutator?.name} padding={1}>
                <Station
                  title={mutator ? labelOf(mutator, facts) : 'defaults'}
                  tone={tone}
                  {...size}
                  isBusy={Math.abs(x - xOf(stop)) < 1 && progress('Done') === 0}
                  isOff={mutator?.outcome === 'off'}
                />
              </Part>
            </At>
            <At spot={[xOf(stop), CHANGES]} opacity={eased(arrival(time, stop), 0.6, 0.9)}>
              <Text tone={tone} width={(right - left) / count} isBold>
                {mutator ? (describeMutation(mutator, 0)?.word ?? 'nothing') : 'blanks'}
              </Text>
            </At>
          </g>
        );
      })}
      <Wire
        way={[
          [xOf(count), WAY],
          [again + 16, WAY],
        ]}
        tone="reader"
        width={4}
        drawn={eased(progress('Round 2'), 0, ARRIVAL_FRACTION)}
        hasArrow
      />
      <At spot={[(again + xOf(count)) / 2, WAY - 11]} opacity={eased(progress('Round 2'), 0.6, 0.9)}>
        <Text tone="reader">{`round 2: ${secondRoundResult ?? 'nothing'}`}</Text>
      </At>
      <At spot={[x, WAY + 13]} scale={0.56}>
        <Document bars={POD_BARS} />
      </At>
      <At spot={[width - 34, WAY - 10]} scale={0.8}>
        <PassOrFail isGood={!invalid} shown={eased(progress('Done'), ARRIVAL_FRACTION, 1)} />
      </At>
      <At spot={[10, SHEET]}>
        <PodSheet
          name={pod}
          lines={lines}
          time={time}
          width={width - 18}
          height={HEIGHT - SHEET - 8}
          covered={rejected > 0 ? errorBoxHeight(reason, width - 36) + 4 : 0}
          reason={rejected > 0 ? reason : ''}
          hasBars={width === WIDE}
          authorOf={authorOf}
        />
      </At>
      <At spot={[clamp(x - 92, 80, width - 100), WAY]}>
        <CallPill call={call} width={160} />
      </At>
      <At spot={[width - 80, SHEET + 12]}>
        <Stamp tone="bad" shown={rejected}>
          rejected
        </Stamp>
      </At>
      <At spot={[width / 2, HEIGHT - 14]} opacity={rejected}>
        <ErrorBox width={width - 36}>{reason}</ErrorBox>
      </At>
    </>
  );
}
