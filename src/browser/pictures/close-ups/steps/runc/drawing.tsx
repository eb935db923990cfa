/** Step 21's drawing: a ball gets a glass, trays and an image to stand on, and then waits at a gate. */
import type { ComponentChildren } from 'preact';
import { between, clamp, eased, mix, pulse } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { type DrawingProps, HEIGHT, WIDE } from '../../close-up.ts';
import { Ball, Glass, Slabs, TRAY_FLOOR, Tray } from '../../kit/linux.tsx';
import { At, type Spot, thrown, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Box, PassOrFail, Reason, Station, Tag } from '../../kit/things.tsx';
import { namespaceNames } from '../node/namespaces.ts';
import { Floor } from '../node/scenery.tsx';
import type { Facts, Stage } from './facts.ts';
import { SEARCH_WIDTH, Search } from './search.tsx';
import { ALL_CAPABILITIES, shortName, stopNames } from './stops.tsx';

const FLOOR = HEIGHT - 10;
const IMAGE_HEIGHT = 44;

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { joined, created, failure, program, exitCode, done } = facts;
  /** How far a stage has come. One that fails builds nothing. */
  const built = (stage: Stage): number => (done.includes(stage) ? progress(stopNames[stage]) : 0);
  const middle = width / 2;
  const gone = eased(progress('Error'), 0, 0.8);
  const [shared, own] = [eased(built('namespaces'), 0, 0.5), eased(built('namespaces'), 0.5, 1)];
  const rooted = eased(built('root'), 0, 1);
  const ownFloor = FLOOR - shared * joined.length * TRAY_FLOOR;
  const imageFloor = ownFloor - own * created.length * TRAY_FLOOR - 2;
  const glassFloor = imageFloor - rooted * IMAGE_HEIGHT;
  const zoom = mix(width === WIDE ? 1.3 : 1.1, 1, shared);
  const ball: Spot = [middle, glassFloor - zoom * 89];
  const failed = failure ? eased(progress(stopNames[failure.stage]), 0.8, 0.9) : 0;
  const [waits, starts] = [built('wait'), built('execve')];
  const hasBecome = starts > 0.75;
  const tone: Tone = failed > 0 || (hasBecome && exitCode) ? 'bad' : hasBecome ? 'good' : 'runtime';
  const search = progress(stopNames.search);
  const imageEdge: Spot = [middle, glassFloor + IMAGE_HEIGHT / 2];
  const [create, start]: [Spot, Spot] = [
    [52, 26],
    [width - 52, 26],
  ];
  const gate: Spot = [middle + 110, ball[1]];
  const list: Spot = width === WIDE ? [width - SEARCH_WIDTH / 2 - 8, 72] : [middle, 180];
  const sharedWidth = mix(92, 336, shared * (1 - gone));
  const sharedMiddle = mix(52, middle, shared * (1 - gone));
  const pause = mix(52, middle - 123, shared * (1 - gone));

  return (
    <>
      <Floor width={width} y={FLOOR} />
      {joined.toReversed().map((type, index) => (
        <At key={type} spot={[sharedMiddle, FLOOR - index * TRAY_FLOOR]}>
          <Tray
            name={shared === 1 && gone === 0 ? namespaceNames[type] : undefined}
            width={sharedWidth - 14 * index}
            height={84 - 12 * index}
            isPale
          />
        </At>
      ))}
      <At spot={[pause, FLOOR - joined.length * TRAY_FLOOR - 1]}>
        <Ball tone="quiet" radius={23} name="pause" />
      </At>

      <At opacity={1 - gone} spot={[0, 30 * gone]}>
        {created.map((type, index) => (
          <At key={type} spot={[middle, ownFloor - own * index * TRAY_FLOOR]} opacity={own}>
            <Tray
              name={own === 1 ? namespaceNames[type] : undefined}
              width={196 - 14 * index}
              height={own * (120 - 12 * index)}
            />
          </At>
        ))}
        <At spot={[middle - (1 - rooted) * width * 0.4, imageFloor]} opacity={rooted}>
          <Slabs layerBytes={facts.layerBytes} width={150} height={IMAGE_HEIGHT - 3} />
          <At spot={[0, -IMAGE_HEIGHT / 2]} opacity={1 - eased(search, 0.3, 0.5) + eased(starts, 0.6, 0.9)}>
            <Tag tone="runtime" width={140}>{`${shortName(facts.image).replace(/:latest$/, '')} image`}</Tag>
          </At>
        </At>
        <At spot={[middle, glassFloor]} opacity={eased(built('cgroup'), 0, 0.3)}>
          <Glass
            width={zoom * 146}
            height={eased(built('cgroup'), 0, 1) * zoom * 176}
            hasLid={Boolean(facts.memoryLimitBytes)}
          />
          <At opacity={eased(built('cgroup'), 0.8, 1)}>
            <Text y={16 - zoom * 176} tone="runtime" isBold>
              cgroup
            </Text>
          </At>
        </At>
        <Wire
          way={[create, [create[0], ball[1]], ball]}
          tone={failed > 0 ? 'bad' : 'runtime'}
          drawn={1 - eased(waits, 0.5, 1)}
        />
        <At opacity={1 - eased(starts, 0.8, 1)}>
          <Wire
            way={[ball, [start[0], ball[1]], [start[0], start[1] + 20]]}
            tone="runtime"
            width={12}
            isPale
            drawn={eased(waits, 0, 0.5)}
          />
          <At spot={[gate[0], gate[1] - 34 * eased(starts, 0.1, 0.4)]} opacity={eased(waits, 0.3, 0.5)}>
            <Box width={10} height={40} radius={3} fill="var(--ink)" />
            <Line d="M-4-8 4-14M-4 3 4-3M-4 14 4 8" color="var(--paper)" width={3} />
          </At>
        </At>
        <At spot={ball} scale={zoom * (1 + 0.12 * pulse(eased(starts, 0.6, 0.9)))}>
          <Capabilities kept={facts.capabilities} dropped={built('privileges')} />
          <At spot={[0, 42]}>
            <Ball
              tone={tone}
              radius={42}
              name={hasBecome ? programNameOf(facts) : 'runc'}
              note={own > 0.5 ? 'PID 1 inside' : undefined}
            />
          </At>
        </At>
        <Text x={middle} y={glassFloor - 15} tone="runtime">
          {`${Math.round(mix(ALL_CAPABILITIES, facts.capabilities, built('privileges')))} privileges`}
        </Text>
        <At
          spot={thrown(thrown(ball, imageEdge, eased(search, 0, 0.5)), ball, eased(starts, 0.4, 0.75))}
          opacity={eased(search, 0, 0.15) - eased(starts, 0.65, 0.75)}
        >
          <Tag tone={search < 0.8 ? 'runtime' : failure ? 'bad' : 'good'} width={146}>
            {`${failure && search >= 0.8 ? 'no ' : ''}${shortName(program)}`}
          </Tag>
        </At>
      </At>

      {facts.folders.length > 0 && (
        <At spot={thrown(list, [middle, 56], gone)} opacity={eased(search, 0, 0.15) - eased(waits, 0, 0.3)}>
          <Search facts={facts} searched={between(search, 0.2, 0.8)} />
        </At>
      )}
      {failure && (
        <At spot={[middle + 50, FLOOR - 30]} opacity={eased(progress('Error'), 0.6, 1)}>
          <Reason width={width - 116}>{failure.message}</Reason>
        </At>
      )}

      <Call
        name="runc create"
        spot={create}
        isBusy={waits < 0.8 && failed < 1}
        ended={failure ? eased(progress(stopNames[failure.stage]), 0.9, 1) : eased(waits, 0.8, 1)}
        isGood={!failure}
      />
      <Call
        name="runc start"
        spot={start}
        isBusy={starts > 0 && starts < 0.8}
        ended={eased(starts, 0.8, 1)}
        isGood
      />
    </>
  );
}

/** An image's start script hands over to the real program, so the process gets the image's name. */
const programNameOf = ({ program, image }: Facts): string =>
  shortName(program.includes('entrypoint') ? image.replace(/[:@][^/]*$/, '') : program);

interface CallProps {
  readonly name: string;
  readonly spot: Spot;
  readonly isBusy: boolean;
  readonly ended: number;
  readonly isGood: boolean;
}

const Call = ({ name, spot, isBusy, ended, isGood }: CallProps): ComponentChildren => (
  <At spot={spot}>
    <Station
      title={name}
      tone={ended === 0 ? 'runtime' : isGood ? 'good' : 'bad'}
      width={92}
      height={30}
      isBusy={isBusy}
      isOff={!isBusy && ended === 0}
    />
    <At spot={[0, 24]}>
      <PassOrFail isGood={isGood} shown={ended} />
    </At>
  </At>
);

/** A ray for each of root's capabilities. The ones that the process gives up fly off, one after the other. */
function Capabilities({ kept, dropped }: { kept: number; dropped: number }): ComponentChildren {
  return Array.from({ length: ALL_CAPABILITIES }, (_, ray) => {
    const isKept = (ray * kept) % ALL_CAPABILITIES < kept;
    const off = isKept ? 0 : clamp(dropped * 2 - ray / ALL_CAPABILITIES);
    return (
      <At key={ray} turn={(360 * ray) / ALL_CAPABILITIES} opacity={1 - off}>
        <Line d={`M0 ${rounded(-48 - 24 * off)}v-9`} color="var(--accent)" width={3.2} />
      </At>
    );
  });
}
