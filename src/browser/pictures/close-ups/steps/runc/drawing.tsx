/** Step 21's drawing: a process gets a glass, trays and an image to stand on, and then becomes the Pod's program. */

import type { ComponentChildren } from 'preact';
import { between, clamp, eased, mix, pulse } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { type DrawingProps, WIDE } from '../../close-up.ts';
import { Ball, Glass, Slabs, TRAY_FLOOR, Tray } from '../../kit/linux.tsx';
import { At, type Spot, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { PassOrFail, Reason, Station, Tag } from '../../kit/things.tsx';
import { FLOOR, Floor } from '../node/scenery.tsx';
import { Changes } from './changes.tsx';
import { ALL_CAPABILITIES, limitsOf } from './differences.ts';
import type { Facts, Stage } from './facts.ts';
import { SEARCH_WIDTH, Search } from './search.tsx';
import { programNameOf, shortName, stopNames } from './stops.tsx';

const IMAGE_HEIGHT = 34;
const GLASS_HEIGHT = 164;
const RADIUS = 42;
const CALLS = 22;
const LIST_TOP = 48;

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { created, failure, program, exitCode, done } = facts;
  /** How far a stage has come. One that fails builds nothing. */
  const built = (stage: Stage): number => (done.includes(stage) ? progress(stopNames[stage]) : 0);
  const [x, listWidth, margin] = width === WIDE ? [176, 180, 36] : [112, 146, 4];
  const listX = width - margin - listWidth / 2;
  const [shared, own] = [eased(built('namespaces'), 0, 0.5), eased(built('namespaces'), 0.5, 1)];
  const rooted = eased(built('root'), 0, 1);
  const ownFloor = FLOOR - shared * TRAY_FLOOR;
  const imageFloor = ownFloor - own * TRAY_FLOOR - 2;
  const glassFloor = imageFloor - rooted * IMAGE_HEIGHT;
  const sharedWidth = mix(listWidth + 14, width - 2 * margin, shared);
  const [search, waits, starts] = [progress(stopNames.search), built('wait'), built('execve')];
  const failed = failure ? eased(progress(stopNames[failure.stage]), 0.8, 1) : 0;
  const error = eased(progress('Error'), 0, 1);
  const searching = eased(search, 0, 0.15) - eased(waits, 0, 0.3) - error;
  const isListing = facts.folders.length > 0;
  const hasBecome = starts > 0.6;
  const hasEnded = hasBecome && exitCode !== undefined;
  const tone: Tone = failed > 0 || (hasEnded && exitCode) ? 'bad' : hasBecome ? 'good' : 'runtime';
  const pid = own > 0.5 && created.includes('pid') ? 'PID 1' : undefined;
  const note = hasEnded
    ? `exit ${exitCode}`
    : error > 0
      ? 'ended'
      : waits > 0.5 && !hasBecome
        ? 'waiting'
        : pid;
  const callWay = (side: number): Spot[] => [
    [x + 40 * side, CALLS + 14],
    [x + 40 * side, glassFloor - 124],
  ];

  return (
    <>
      <Floor width={width} />
      <At spot={[width - margin - sharedWidth / 2, FLOOR]}>
        <Tray name={error > 0.5 ? undefined : 'Pod’s namespaces'} width={sharedWidth} height={64} isPale />
      </At>
      <At spot={[listX - 7, FLOOR - TRAY_FLOOR]}>
        <Ball tone="quiet" radius={23} name="pause" />
      </At>
      <At spot={[x, ownFloor]} opacity={own}>
        <Tray
          name={own === 1 && error <= 0.5 ? 'its own namespaces' : undefined}
          width={172}
          height={own * 64}
        />
      </At>
      <At spot={[x - (1 - rooted) * 120, imageFloor]} opacity={rooted}>
        <Slabs layerBytes={facts.layerBytes} width={128} height={IMAGE_HEIGHT - 2} />
        <At spot={[0, 1 - IMAGE_HEIGHT / 2]}>
          <Tag tone="runtime">image</Tag>
        </At>
      </At>
      <At spot={[x, glassFloor]} opacity={eased(built('cgroup'), 0, 0.3)}>
        <Glass
          width={130}
          height={eased(built('cgroup'), 0, 1) * GLASS_HEIGHT}
          hasLid={limitsOf(facts).length > 0}
        />
        <At opacity={eased(built('cgroup'), 0.8, 1)}>
          <Text y={14 - GLASS_HEIGHT} tone="runtime" isBold>
            cgroup
          </Text>
        </At>
      </At>
      <Wire way={callWay(-1)} tone="runtime" drawn={1 - eased(waits, 0, 1) - failed} hasArrow />
      <Wire way={callWay(1)} tone="runtime" drawn={eased(starts, 0, 0.5) - eased(starts, 0.8, 1)} hasArrow />
      <At spot={[x, glassFloor - 77]} scale={1 + 0.12 * pulse(eased(starts, 0.4, 0.9))}>
        <Capabilities kept={facts.uid === 0 ? facts.capabilities : 0} dropped={built('privileges')} />
        <Text y={RADIUS + 24} tone="runtime">
          privileges
        </Text>
        <At spot={[0, RADIUS]}>
          <Ball tone={tone} radius={RADIUS} name={hasBecome ? programNameOf(facts) : 'runc'} note={note} />
        </At>
      </At>

      <At spot={[listX, LIST_TOP]} opacity={isListing ? 1 - searching : 1}>
        <Changes facts={facts} width={listWidth} built={built} />
      </At>
      {isListing ? (
        <At spot={[width - margin - SEARCH_WIDTH / 2, LIST_TOP]} opacity={searching}>
          <Search facts={facts} searched={between(search, 0.2, 0.8)} />
        </At>
      ) : (
        <At
          spot={[x, mix(glassFloor - 30, glassFloor + IMAGE_HEIGHT / 2, eased(search, 0, 0.8))]}
          opacity={searching}
        >
          <Tag tone={search < 0.8 ? 'runtime' : failure ? 'bad' : 'good'} width={180}>
            {shortName(program)}
          </Tag>
        </At>
      )}
      {failure && (
        <At spot={[width / 2, FLOOR + 6]} opacity={error}>
          <Reason width={width - 2 * margin}>{failure.message}</Reason>
        </At>
      )}

      <Call
        name="runc create"
        spot={[x - 54, CALLS]}
        isBusy={waits < 0.8 && failed === 0}
        ended={failed + eased(waits, 0.8, 1)}
        isGood={!failure}
      />
      <Call
        name="runc start"
        spot={[x + 54, CALLS]}
        isBusy={starts > 0 && starts < 0.8}
        ended={eased(starts, 0.8, 1)}
        isGood
      />
    </>
  );
}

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
    <At spot={[45, -11]} scale={0.75}>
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
