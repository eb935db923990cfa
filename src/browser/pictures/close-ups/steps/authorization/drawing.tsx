/** Step 6's drawing: the API server's objects at the back, a wall of doors, and the askers in front. */
import type { ComponentChildren } from 'preact';
import { between, eased, pop } from '../../../clock/motion.ts';
import { Line, repeated } from '../../../shapes/block.tsx';
import { Document, Envelope } from '../../../shapes/document.tsx';
import type { DrawingProps } from '../../close-up.ts';
import { ApiServer } from '../../kit/components.tsx';
import { At, along, type Spot, thrown, Wire } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import { PassOrFail, Stamp, Tag } from '../../kit/things.tsx';
import { NEW_POD } from '../client/machines.tsx';
import { deciderOf, type Facts, isAboutPods } from './facts.ts';
import { Asker, BoundRole, Door, Secret } from './figures.tsx';
import { DEAD_END, FLOOR, planOf, SHELF, type Trip, WALL } from './plan.ts';
import { toneOf } from './stops.tsx';

export function Drawing(props: DrawingProps<Facts>): ComponentChildren {
  const { facts, progress, width } = props;
  const { asked, create, kubelet } = facts;
  const { doors, podSpot, secretSpot, trips } = planOf(props);
  const fetch = trips.find(({ question }) => question === kubelet);
  const podCopy: Spot = [(fetch?.home ?? 0) + 50, FLOOR];
  const current = trips.findLast(({ shares }) => shares[0] > 0);
  const other = kubelet ?? asked;

  return (
    <>
      <At spot={[48, 60]} scale={0.42}>
        <ApiServer />
      </At>
      <Text x={48} y={10} tone="server" isBold>
        API server
      </Text>
      <At spot={secretSpot} opacity={create && isAboutPods(other) ? 0 : 1}>
        {other.resource === 'secrets' ? (
          <Secret />
        ) : (
          <At spot={[0, 8]}>
            <Document bars={['server', 'server', 'server']} />
          </At>
        )}
        <Text y={-48} tone="server" width={160} isBold>
          {other.resource === 'secrets' ? 'Secret' : other.resource}
        </Text>
      </At>
      {kubelet && (
        <Wire
          way={[
            [podSpot[0] - 24, SHELF - 26],
            [secretSpot[0] + 32, SHELF - 26],
          ]}
          tone="server"
          drawn={between(progress('Kubelet'), 0, 0.25)}
          isDashed
          hasArrow
        />
      )}
      <At opacity={kubelet ? between(progress('Kubelet'), 0.1, 0.25) : 0}>
        <Text x={(podSpot[0] + secretSpot[0]) / 2 + 4} y={SHELF - 40} tone="server">
          uses
        </Text>
      </At>
      {trips.map((trip, index) => (
        <Trail key={index} trip={trip} />
      ))}
      <Wall width={width} />
      {asked.answers.map(({ authorizer }, index) => (
        <At key={authorizer} spot={[doors[index] ?? 0, WALL.bottom]}>
          <Door
            authorizer={authorizer}
            width={(width - DEAD_END - 14) / doors.length}
            open={opening(current, index)}
          />
          {current && <Reply trip={current} door={index} />}
        </At>
      ))}
      {trips
        .filter((trip, index) => trips.findIndex(({ home }) => home === trip.home) === index)
        .map(({ question, home }) => (
          <At key={home} spot={[home, FLOOR]}>
            <Asker question={question} width={width * (create ? 0.26 : 0.3)} />
          </At>
        ))}
      {asked.bound && !kubelet && !asked.node && (
        <At opacity={between(progress('Ask'), 0, 0.3)}>
          <BoundRole {...asked.bound} user={[trips.at(-1)?.home ?? 0, FLOOR - 30]} width={width} />
        </At>
      )}
      {kubelet && progress('Kubelet') > 0 && (
        <At spot={thrown(podSpot, podCopy, eased(progress('Kubelet'), 0, 0.25))}>
          <Document bars={NEW_POD} isCopy />
          <Text y={13} tone="kubectl" isBold>
            Pod
          </Text>
        </At>
      )}
      {trips.map((trip, index) => (
        <Request key={index} trip={trip} isPod={trip.question === create} />
      ))}
      {fetch && progress('Secret') > 0 && (
        <At
          spot={along(
            [
              secretSpot,
              ...fetch.inside.toReversed().slice(1, -1),
              [fetch.inside[0]?.[0] ?? 0, WALL.bottom + 42],
              [fetch.home, WALL.bottom + 42],
              [fetch.home, FLOOR - 8],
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
    <rect x="8" y={WALL.top} width={width - 16} height={WALL.bottom - WALL.top} fill="var(--pen)" />
    <Line
      d={repeated(4, (row) => `M9 ${WALL.bottom - 16 - 16 * row}H${width - 9}`)}
      color="#0002"
      width={1}
    />
    <rect x="4" y={WALL.top - 2} width={width - 8} height="9" rx="3" fill="var(--body-top)" />
  </g>
);

/** The door that says yes opens when the request gets there, and closes for the next one. */
const opening = (trip: Trip | undefined, door: number): number =>
  trip?.question.answers[door]?.decision === 'Allow' ? eased(trip.shares[2], 0, 0.25) * (1 - trip.faded) : 0;

/** The authorizers answer one after another. A gray dash means “no opinion.” */
function Reply({ trip, door }: { trip: Trip; door: number }): ComponentChildren {
  const { question, tried, faded } = trip;
  const decision = question.answers[door]?.decision;
  const askedCount = question.answers.filter((answer) => answer.decision !== 'NotAsked').length;
  const passed = between(tried * askedCount, door + 0.2, door + 0.8);
  if (decision === 'NotAsked') return null;
  return (
    <At spot={[28, -54]} opacity={1 - faded}>
      {decision === 'NoOpinion' ? (
        <At scale={pop(passed)}>
          <circle data-tone="quiet" r="11" fill="var(--pen)" stroke="#fff" stroke-width="1.5" />
          <Line d="M-5 0H5" color="#fff" width={2.7} />
        </At>
      ) : (
        <PassOrFail isGood={decision === 'Allow'} shown={passed} />
      )}
    </At>
  );
}

/** The line that a request leaves behind, until the next one starts. It turns red once the request is refused. */
function Trail({
  trip: { question, toDoors, alongDoors, inside, shares, faded },
}: {
  trip: Trip;
}): ComponentChildren {
  const tone = !question.isAllowed && shares[2] > 0 ? 'bad' : toneOf(question);
  return (
    <At opacity={1 - faded}>
      {[toDoors, alongDoors, inside].map((way, part) => (
        <Wire key={part} way={way} drawn={shares[part] ?? 0} tone={tone} width={3} />
      ))}
    </At>
  );
}

function Request({ trip, isPod }: { trip: Trip; isPod: boolean }): ComponentChildren {
  const { question, toDoors, alongDoors, inside, shares, faded } = trip;
  const { verb, resource, isAllowed } = question;
  const [first, second, third] = shares;
  const outside = second > 0 ? along(alongDoors, second) : along(toDoors, first);
  const [x, y] = isAllowed && third > 0 ? along(inside, third) : outside;
  const tagWidth = Math.min(250, widthOf(`${verb} ${resource}`) + 16);
  const isStored = isPod && isAllowed;
  // A refused Pod goes back to its sender when the next request starts.
  const spot: Spot = isPod && !isAllowed ? thrown([x, y + 14], [trip.home + 48, FLOOR - 4], faded) : [x, y];
  const freeSide = trip.home > 200 ? -1 : 1;
  return (
    <At spot={spot} opacity={Math.min(8 * first, isPod ? 1 : 1 - faded)}>
      {isPod ? (
        <Document bars={NEW_POD} />
      ) : (
        <At spot={[0, 12]}>
          <Envelope tone={toneOf(question)} />
        </At>
      )}
      {isStored && third === 1 && (
        <Text x={26} y={-26} anchor="start" tone="kubectl" isBold>
          Pod
        </Text>
      )}
      {!isPod && third === 0 && (
        <At
          spot={[freeSide * (24 + tagWidth / 2), 0]}
          opacity={between(first, 0.7, 1) * (1 - between(second, 0, 0.3))}
        >
          <Tag tone={toneOf(question)} width={tagWidth + 1}>{`${verb} ${resource}`}</Tag>
        </At>
      )}
      {!isAllowed && (
        <At spot={isPod ? [0, -10] : [0, -34]}>
          <Stamp tone="bad" shown={eased(third, 0, 0.6)}>
            {deciderOf(question)?.decision === 'Error' ? '500' : '403'}
          </Stamp>
        </At>
      )}
    </At>
  );
}
