/**
 * Draws authorization (step 6): the API server at the back, a wall with one door per authorizer, and the
 * requests' senders in front.
 */

import type { ComponentChildren } from 'preact';
import { between, eased, pop } from '../../../clock/motion.ts';
import { Line, repeatPath } from '../../../shapes/block.tsx';
import { Document } from '../../../shapes/document.tsx';
import type { DrawingProps } from '../../close-up.ts';
import { PassOrFail, Stamp } from '../../kit/basic-shapes.tsx';
import { ApiServer } from '../../kit/components.tsx';
import { Part } from '../../kit/part.tsx';
import { At, pointAlong, pointOnArc, type Spot, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { NEW_POD } from '../client/machines.tsx';
import { type AccessCheck, consultedAuthorizers, deciderOf, type Facts } from './facts.ts';
import { Asker, Door, Secret } from './figures.tsx';
import { Match } from './match.tsx';
import { computeLayout, FLOOR, LANES, type Trip, WALL, YARD } from './plan.ts';
import { Request } from './request.tsx';
import { isRejectedLater, toneOf } from './stops.tsx';

export function Drawing(props: DrawingProps<Facts>): ComponentChildren {
  const { facts, progress, width } = props;
  const { asked, create, kubelet } = facts;
  const { doors, sheets, trips } = computeLayout(props);
  const [server, pitch] = [width / 2, (width - 16) / doors.length];
  const fetch = trips.find(({ question }) => question === kubelet);
  const [secretSpot, podCopy]: [Spot, Spot] = [
    [width - 36, YARD - 4],
    [(fetch?.senderX ?? 0) + 50, FLOOR],
  ];
  const current = trips.findLast(({ shares }) => shares[0] > 0);
  const isLost = isRejectedLater(create);
  const hasRoomForSheets = trips.every(({ senderX }) => senderX < sheets);
  // The first door gets its name when a request sets out, and the others when a request moves on from there.
  const isNamed = (door: number): boolean =>
    progress('Answer') > 0 || trips.some(({ shares }) => shares[door === 0 ? 0 : 1] > 0);

  return (
    <>
      {trips.map((trip, index) => (
        <Trail key={index} trip={trip} />
      ))}
      <At spot={[server, YARD]} scale={0.52}>
        <ApiServer />
      </At>
      <Text x={server + 32} y={26} anchor="start" tone="server" isBold>
        API server
      </Text>
      <At spot={secretSpot} opacity={(kubelet ?? asked).resource === 'secrets' ? 1 : 0}>
        <Secret />
        <Text y={-45} tone="server" isBold>
          Secret
        </Text>
      </At>
      {create && trips[0]?.shares[2] === 1 && (
        <Text
          x={server - 72}
          y={26}
          anchor="end"
          tone={isLost ? 'bad' : 'kubectl'}
          width={100}
          lines={2}
          isBold
        >
          {isLost ? 'Pod, not stored' : kubelet?.hasSucceeded ? 'Pod that uses the Secret' : 'Pod'}
        </Text>
      )}
      <Wall width={width} />
      {asked.answers.map(({ authorizer }, index) => (
        <At key={authorizer} spot={[doors[index] ?? 0, WALL.bottom]}>
          <Door
            authorizer={authorizer}
            width={pitch}
            open={openFraction(current, index)}
            isNamed={isNamed(index)}
          />
          {current && <Reply trip={current} door={index} width={pitch} />}
        </At>
      ))}
      {trips
        .filter((trip, index) => trips.findIndex(({ senderX }) => senderX === trip.senderX) === index)
        .map(({ question, senderX }) => (
          <At
            key={senderX}
            spot={[senderX, FLOOR]}
            opacity={senderX === (current ?? trips[0])?.senderX || senderX > sheets ? 1 : 0.4}
          >
            <Asker
              question={question}
              width={senderX < sheets ? 2 * Math.min(senderX, sheets - senderX) : 90}
            />
          </At>
        ))}
      {kubelet && progress('Kubelet') > 0 && (
        <At spot={pointOnArc([server - 46, YARD], podCopy, eased(progress('Kubelet'), 0, 0.25))}>
          <Document bars={NEW_POD} isCopy />
          <Text y={11} tone="kubectl" isBold>
            Pod
          </Text>
        </At>
      )}
      {trips.map((trip, index) => (
        <Request
          key={index}
          trip={trip}
          isPod={trip.question === create}
          isFirst={index === 0}
          width={width}
        />
      ))}
      {isLost && (
        <At spot={[server - 34, YARD - 36]}>
          <PassOrFail isGood={false} shown={eased(progress('Pod'), 0.9, 1)} />
        </At>
      )}
      {current && hasRoomForSheets && (
        <At opacity={Math.min(1 - current.faded, 20 * current.judged)}>
          <Match trip={current} left={sheets} width={width} />
        </At>
      )}
      {current && <Refusal trip={current} />}
      {fetch && progress('Secret') > 0 && (
        <At
          spot={pointAlong(
            [
              secretSpot,
              ...fetch.inside.toReversed(),
              [fetch.inside[0]?.[0] ?? 0, LANES.outer + 14],
              [podCopy[0] + 45, LANES.outer + 14],
              [podCopy[0] + 45, FLOOR - 12],
            ],
            eased(progress('Secret'), 0, 1),
          )}
          scale={0.8}
        >
          <Secret isCopy />
        </At>
      )}
    </>
  );
}

const Wall = ({ width }: { width: number }): ComponentChildren => (
  <g data-tone="server">
    <rect x={-width} y={WALL.top} width={3 * width} height={WALL.bottom - WALL.top} fill="var(--pen)" />
    <Line
      d={repeatPath(4, (row) => `M${-width} ${WALL.bottom - 16 - 16 * row}H${2 * width}`)}
      color="#0002"
      width={1}
    />
    <rect x={-width} y={WALL.top - 2} width={3 * width} height="5" fill="var(--body-top)" />
  </g>
);

/**
 * Returns how far a door is open, from 0 to 1. It opens when it allows a request, and closes when the next
 * request starts.
 */
const openFraction = (trip: Trip | undefined, door: number): number =>
  trip?.question.answers[door]?.decision === 'Allow' ? eased(trip.judged, 0.85, 1) * (1 - trip.faded) : 0;

/** Says why an authorizer had no opinion, as far as the trace shows. */
function describeNoOpinion(authorizer: string, { node }: AccessCheck): string {
  if (authorizer === 'SystemMasters') return 'not in group';
  return authorizer === 'Node' && node === undefined ? 'not a kubelet' : 'no opinion';
}

/** Draws an authorizer's decision on its door: a tick, a cross, or a gray dash for “no opinion.” */
function Reply({ trip, door, width }: { trip: Trip; door: number; width: number }): ComponentChildren {
  const { question, passed, judged, faded } = trip;
  const asked = consultedAuthorizers(question);
  const answer = asked[door];
  if (!answer) return null;
  const isLast = door === asked.length - 1;
  const shown = isLast ? between(judged, 0.85, 1) : between(passed, door, door + 0.3);
  return (
    <At opacity={1 - faded}>
      <At spot={[27, -50]}>
        {answer.decision === 'NoOpinion' ? (
          <At scale={pop(shown)}>
            <circle data-tone="quiet" r="11" fill="var(--pen)" stroke="#fff" stroke-width="1.5" />
            <Line d="M-5 0H5" color="#fff" width={2.7} />
          </At>
        ) : (
          <Part name={answer.decision === 'Allow' ? 'decision' : undefined}>
            <PassOrFail isGood={answer.decision === 'Allow'} shown={shown} />
          </Part>
        )}
      </At>
      <At opacity={answer.decision === 'NoOpinion' ? shown : 0}>
        <Text y={12} width={width + 4}>
          {describeNoOpinion(answer.authorizer, question)}
        </Text>
      </At>
    </At>
  );
}

/** Stamps a refused request's status above its sender. On a door, it would look like that authorizer's answer. */
const Refusal = ({ trip: { question, senderX, judged, faded } }: { trip: Trip }): ComponentChildren =>
  !question.isAllowed && (
    <At spot={[senderX, LANES.outer + 2]} opacity={1 - faded}>
      <Part name="decision">
        <Stamp tone="bad" shown={between(judged, 0.85, 1)}>
          {deciderOf(question)?.decision === 'Error' ? '500' : '403'}
        </Stamp>
      </Part>
    </At>
  );

/** Draws a request's path so far, until the next request starts. It turns red on a refusal. */
function Trail({ trip }: { trip: Trip }): ComponentChildren {
  const { question, toDoors, alongDoors, inside, shares, judged, faded } = trip;
  const tone = !question.isAllowed && judged === 1 ? 'bad' : toneOf(question);
  return (
    <At opacity={1 - faded}>
      {[toDoors, alongDoors, inside].map((way, part) => (
        <Wire
          key={part}
          way={way}
          drawn={shares[part] ?? 0}
          tone={tone}
          width={3}
          hasArrow={way === inside}
        />
      ))}
    </At>
  );
}
