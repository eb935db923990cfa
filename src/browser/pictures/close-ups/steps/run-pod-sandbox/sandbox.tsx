/** One sandbox: its shared namespaces, with pause and the containers in them. The origin is on the floor, under its middle. */
import type { ComponentChildren } from 'preact';
import { between, eased, mix, pop } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { Ball, TRAY_FLOOR, Tray } from '../../kit/linux.tsx';
import { At, type Spot, slot, thrown } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Tag } from '../../kit/things.tsx';
import { namespaceNames } from '../node/namespaces.ts';
import { ballOutline, Missing } from '../node/scenery.tsx';
import { hasExited, hasOwnNetwork, type Sandbox, typesOf } from './facts.ts';

const WALL = 112;

/** Each number but the width says how far something has come, from 0 to 1. */
interface SandboxProps {
  readonly title: string;
  readonly sandbox: Sandbox;
  readonly width: number;
  readonly network: number;
  readonly pause: number;
  readonly joined: number;
  /** The processes that end in this run do so. */
  readonly exited?: number;
  /** New containers take their places. */
  readonly restarted?: number;
}

export function SandboxTrays({
  title,
  sandbox,
  width,
  network,
  pause,
  joined,
  exited = 0,
  restarted = 0,
}: SandboxProps): ComponentChildren {
  const { containers, isReady, address, moreContainers } = sandbox;
  const ofNode = typesOf(sandbox, 'node');
  const trays = [...ofNode, ...typesOf(sandbox, 'pod')];
  const seats = Math.max(2, containers.length + 1);
  const seat = (index: number): Spot => [
    slot(index, seats, 30 - width / 2, width / 2 - 30),
    -trays.length * TRAY_FLOOR,
  ];
  const radius = seats > 2 ? 32 : 40;
  const fromContainerd = (index: number, share: number): Spot =>
    thrown([width / 2 - 40, -190], seat(index), share, 16);
  const closed = isReady ? 0 : eased(exited, 0.5, 1);
  const started = eased(pause, 0.3, 1);
  return (
    <>
      {trays.map((type, level) => {
        const isNodes = ofNode.includes(type);
        const grown =
          type === 'network' || isNodes ? eased(network, 0, 0.7) : eased(pause, 0.05 * level, 0.5);
        return (
          <At key={type} spot={[0, -level * TRAY_FLOOR]} opacity={grown * (isNodes ? 1 : 1 - 0.75 * closed)}>
            <Tray
              name={`${isNodes ? 'node’s ' : ''}${namespaceNames[type]}`}
              width={width - 14 * level}
              height={mix(26, WALL - TRAY_FLOOR * level, grown)}
              tone={isNodes ? 'quiet' : 'runtime'}
              isPale
            />
          </At>
        );
      })}
      <At spot={[0, 18]} scale={pop(between(network, 0.6, 1))} opacity={1 - 0.75 * closed}>
        <Text x={-24} anchor="end" tone="runtime" size={16} isBold>
          {title}
        </Text>
        <At spot={[38, 0]}>
          <Tag tone={hasOwnNetwork(sandbox) ? 'runtime' : 'quiet'} isCode>
            {address}
          </Tag>
        </At>
      </At>
      <At spot={fromContainerd(0, started)} scale={started}>
        <Mortal name="pause" radius={radius} ended={isReady ? 0 : between(exited, 0, 0.5)} isAsleep />
      </At>
      {containers.map((container, index) => {
        const { name, isRunning, isReplacement } = container;
        const [first, second] = [
          eased(joined, 0, 1),
          isRunning && isReplacement ? eased(restarted, 0, 1) : 0,
        ];
        return (
          <g key={name}>
            <At spot={fromContainerd(index + 1, first)} scale={first} opacity={1 - second}>
              <Mortal
                name={name}
                radius={radius}
                ended={hasExited(container) ? between(exited, 0.3, 0.9) : 0}
              />
            </At>
            <At spot={fromContainerd(index + 1, second)} scale={second}>
              <Ball tone="good" radius={radius} name={name} note="new" />
            </At>
          </g>
        );
      })}
      {moreContainers > 0 && joined === 1 && (
        <Text x={width / 2 - 30} y={-WALL - 24}>{`${moreContainers} more`}</Text>
      )}
    </>
  );
}

interface MortalProps {
  readonly name: string;
  readonly radius: number;
  readonly ended: number;
  readonly isAsleep?: boolean;
}

/** A process that turns red when it ends, and leaves its outline. */
function Mortal({ name, radius, ended, isAsleep }: MortalProps): ComponentChildren {
  const gone = between(ended, 0.5, 1);
  return (
    <>
      <At opacity={gone}>
        <Missing d={ballOutline(radius - 1)} isFault />
        <Text y={-radius} tone="bad" width={2 * radius}>
          {name}
        </Text>
      </At>
      <At opacity={1 - gone}>
        <Ball tone={ended > 0 ? 'bad' : isAsleep ? 'quiet' : 'good'} radius={radius} name={name} />
        {isAsleep && ended === 0 && (
          <Line
            d={`M${radius - 4} ${-2 * radius}h7l-7 8h7m6-22h10l-10 11h10`}
            color="var(--ink-soft)"
            width={1.8}
          />
        )}
      </At>
    </>
  );
}
