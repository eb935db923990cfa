/** One sandbox, from its first tray to its fall. The origin is on the floor, under its middle. */
import type { ComponentChildren } from 'preact';
import { between, eased, mix, pop, pulse } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { Document } from '../../../shapes/document.tsx';
import { rounded } from '../../../shapes/projection.ts';
import { Ball, TRAY_FLOOR, Tray } from '../../kit/linux.tsx';
import { At, type Spot, slot, thrown } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Tag } from '../../kit/things.tsx';
import { type NamespaceType, namespaceNames } from '../node/namespaces.ts';
import { ballOutline, dropped, Missing } from '../node/scenery.tsx';
import { hasOwnNetwork, type Sandbox, typesOf } from './facts.ts';

const NETWORK_Y = -42;
/** The bottom of the lowest tray that hangs. */
const BASKET_Y = -90;
const BASKET_WALL = 62;
const KNOT_Y = -250;
const PAUSE_RADIUS = 35;

interface PartProps {
  readonly sandbox: Sandbox;
  /** Of the widest tray. */
  readonly width: number;
  /** How far the part has been made, and how far it has ended, from 0 to 1. */
  readonly made: number;
  readonly ended: number;
  /** How far the next one has come. */
  readonly replaced?: number;
}

/** The Pod's network stands on a file. The node's own namespaces stand on the floor. */
export function Network({ sandbox, width, made, ended }: PartProps): ComponentChildren {
  const nodes = typesOf(sandbox, 'node');
  const isOwn = hasOwnNetwork(sandbox);
  const fallen = isOwn ? dropped(between(ended, 0.3, 1)) : 0;
  const tag: Spot = [width / 2 - 62, isOwn ? -19 : groundOf(sandbox) - 15];
  return (
    <>
      {nodes.map((type, index) => (
        <At key={type} spot={[0, -index * TRAY_FLOOR]} opacity={eased(made, 0, 0.6)}>
          <Tray
            name={`node’s ${namespaceNames[type]}`}
            width={width - 14 * index}
            height={130 - 12 * index}
            tone="quiet"
            isPale
          />
        </At>
      ))}
      {!isOwn && (
        <At opacity={eased(made, 0.5, 1)}>
          <Outline side={width / 2 - 16} bottom={BASKET_Y + 7} />
        </At>
      )}
      {isOwn && (
        <>
          <At opacity={eased(made, 0, 0.3) - eased(ended, 0, 0.3)}>
            <Outline side={width / 2 + 7} bottom={0} />
            <At scale={0.8}>
              <Document bars={['runtime', 'runtime', 'runtime']} />
            </At>
            <Text x={20} y={-18} anchor="start" tone="runtime">
              file
            </Text>
          </At>
          <At spot={[0, mix(-90, 0, dropped(between(made, 0.2, 0.8)))]} opacity={eased(made, 0.2, 0.4)}>
            <FallingTray
              type="network"
              spot={[0, NETWORK_Y]}
              width={width}
              height={92}
              fallen={fallen}
              pile={[-width * 0.31, 0]}
              isShared
            />
          </At>
        </>
      )}
      <At spot={tag} scale={pop(between(made, 0.75, 1))} opacity={isOwn ? 1 - eased(ended, 0, 0.4) : 1}>
        {isOwn && <Line d="M0-23V-12" color="var(--solid)" width={2} />}
        <Tag tone={isOwn ? 'runtime' : 'quiet'} isCode>
          {sandbox.address}
        </Tag>
      </At>
    </>
  );
}

/** Everything inside it belongs to the sandbox, including the file and the address of its own network. */
const Outline = ({ side, bottom }: { side: number; bottom: number }): ComponentChildren => (
  <g data-tone="runtime">
    <path
      d={`M${-side} ${bottom}V-210H-76V-325H76V-210H${side}V${bottom}Z`}
      fill="none"
      stroke="var(--solid)"
      stroke-width="1.5"
      stroke-dasharray="5 5"
      stroke-linejoin="round"
    />
    <Text x={6 - side} y={-198} anchor="start" tone="runtime" size={16} isBold>
      sandbox
    </Text>
  </g>
);

/** Where fallen trays land. */
const groundOf = (sandbox: Sandbox): number => -typesOf(sandbox, 'node').length * TRAY_FLOOR;

/** The shared trays that no file keeps open. */
const heldBy = (sandbox: Sandbox): NamespaceType[] =>
  typesOf(sandbox, 'pod').filter((type) => type !== 'network');

/** pause rises like a balloon, and lifts the shared trays. */
export function Pause({ sandbox, width, made, ended, replaced = 0 }: PartProps): ComponentChildren {
  const lifted = eased(made, 0.45, 1);
  const knot = mix(BASKET_Y - 30, KNOT_Y, eased(made, 0.1, 1));
  const sag = 32 * (1 - lifted);
  const rim = rounded(BASKET_Y - BASKET_WALL + sag);
  const side = (width - 44) / 2 - 2.5;
  const slack = 50 * Math.max(1 - eased(made, 0.3, 0.55), eased(ended, 0.15, 0.45));
  const rope = (x: number): string =>
    `M0 ${rounded(knot)}Q${x / 2} ${rounded((knot + rim) / 2 + slack)} ${x} ${rim}`;
  return (
    <>
      <At opacity={eased(made, 0.15, 0.3) - eased(ended, 0.35, 0.55)}>
        <Line d={rope(-side) + rope(side)} color="var(--ink)" width={2.2} />
        <circle cy={rounded(knot + 2)} r="4.5" fill="var(--ink)" />
      </At>
      <At spot={[0, sag]} opacity={eased(made, 0.1, 0.35)}>
        {heldBy(sandbox).map((type, index) => (
          <FallingTray
            key={type}
            type={type}
            spot={[0, BASKET_Y - index * TRAY_FLOOR]}
            width={width - 44 - 14 * index}
            height={BASKET_WALL - 12 * index}
            fallen={dropped(between(ended, 0.5 + 0.04 * index, 0.9 + 0.04 * index))}
            pile={[-width * 0.36 + 22 * index, groundOf(sandbox) - 4 - 4 * index]}
            isShared
          />
        ))}
      </At>
      <At spot={[0, knot]} scale={pop(between(made, 0, 0.25))}>
        <Mortal
          name="pause"
          radius={PAUSE_RADIUS}
          ended={between(ended, 0, 0.35)}
          replaced={replaced}
          isAsleep
        />
      </At>
    </>
  );
}

/** A container drops into the shared trays, with trays of its own. */
export function Container({
  sandbox,
  width,
  made,
  ended,
  replaced = 0,
  index,
}: PartProps & { index: number }): ComponentChildren {
  const { containers } = sandbox;
  const own = typesOf(sandbox, 'process');
  const room = Math.min(220, width - 110);
  const x = slot(index, containers.length, -room / 2, room / 2);
  const floor = BASKET_Y - heldBy(sandbox).length * TRAY_FLOOR - 1;
  return (
    <At spot={thrown([width / 2 - 50, -100], [0, 0], eased(made, 0, 1), 20)} opacity={eased(made, 0, 0.3)}>
      {own.map((type, level) => (
        <FallingTray
          key={type}
          type={type}
          spot={[x, floor - level * TRAY_FLOOR]}
          width={Math.min(124, room / containers.length - 4) - 14 * level}
          height={56 - 12 * level}
          fallen={dropped(between(ended, 0.55 + 0.04 * level, 0.95 + 0.04 * level))}
          pile={[-width * 0.17 - 26 * level - 20 * index, groundOf(sandbox) - 4 - 3 * level]}
        />
      ))}
      <At spot={[x, floor - own.length * TRAY_FLOOR]}>
        <Mortal
          name={containers[index]?.name ?? ''}
          radius={containers.length > 1 ? 26 : 31}
          ended={between(ended, 0.25, 0.55)}
          replaced={replaced}
        />
      </At>
    </At>
  );
}

interface MortalProps {
  readonly name: string;
  readonly radius: number;
  readonly ended: number;
  readonly replaced: number;
  readonly isAsleep?: boolean;
}

/** A process that turns red and bursts when it ends. Its outline stays until it's replaced. */
function Mortal({ name, radius, ended, replaced, isAsleep }: MortalProps): ComponentChildren {
  const burst = between(ended, 0.5, 1);
  return (
    <>
      <At opacity={burst - between(replaced, 0, 0.3)}>
        <Missing d={ballOutline(radius - 1)} isFault />
        <Text y={-radius} tone="bad" width={2 * radius}>
          {name}
        </Text>
      </At>
      <At spot={[0, radius * 0.4 * burst]} scale={1 + 0.4 * burst + 0.08 * pulse(ended)} opacity={1 - burst}>
        <Ball tone={ended > 0 ? 'bad' : isAsleep ? 'quiet' : 'good'} radius={radius} name={name} />
        {isAsleep && ended === 0 && (
          <Line
            d={`M${radius + 2} ${-1.5 * radius}h7l-7 8h7m6-22h10l-10 11h10`}
            color="var(--ink-soft)"
            width={1.8}
          />
        )}
      </At>
    </>
  );
}

interface FallingTrayProps {
  readonly type: NamespaceType;
  readonly spot: Spot;
  readonly width: number;
  readonly height: number;
  readonly fallen: number;
  /** Where it ends up: small, gray and askew. */
  readonly pile: Spot;
  readonly isShared?: boolean;
}

const FALLEN_WIDTH = 70;

function FallingTray({
  type,
  spot,
  width,
  height,
  fallen,
  pile,
  isShared = false,
}: FallingTrayProps): ComponentChildren {
  const tilt = type === 'uts' || type === 'pid' ? -14 : 11;
  return (
    <At
      spot={thrown(spot, pile, fallen)}
      turn={tilt * (fallen + pulse(fallen))}
      scale={mix(1, Math.min(0.45, FALLEN_WIDTH / width), fallen ** 2)}
      opacity={mix(1, 0.6, fallen)}
    >
      <Tray
        name={fallen < 0.5 ? namespaceNames[type] : undefined}
        width={width}
        height={height}
        tone={fallen > 0.8 ? 'quiet' : 'runtime'}
        isPale={isShared && fallen <= 0.8}
      />
    </At>
  );
}
