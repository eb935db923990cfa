/** Step 13's drawing: a shelf for each plugin, the nodes that fall through them, and the scheduler with the Pod. */
import type { ComponentChildren } from 'preact';
import { arrival, between, eased, mix } from '../../../clock/motion.ts';
import { type DrawingProps, HEIGHT, WIDE } from '../../close-up.ts';
import { At, type Spot } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Box, CallPill, PassOrFail, Tower } from '../../kit/things.tsx';
import { MACHINE_HEIGHT, Machine, PodCopy } from '../scheduling/shapes.tsx';
import { FailedEvent } from './event.tsx';
import { countNodes, depthOf, type Facts, type Lane } from './facts.ts';
import { type Column, columnsOf, levelOf, STANDING } from './layout.ts';
import { Shelf } from './shelf.tsx';
import { askedIn } from './stops.tsx';
import { labelOn, traitAt } from './trait.tsx';

/** The parts of the move to a plugin's stop, each from 0 to 1. The floor has such a move, too. */
interface Turn {
  /** The trapdoors above this shelf open. */
  readonly opened: number;
  readonly fallen: number;
  readonly checked: number;
  readonly answered: number;
}

function turnAt(depth: number, facts: Facts, time: number, lane?: Lane): Turn {
  const isReached = depth < askedIn(facts) || countNodes(facts, 'passes') > 0;
  const share = isReached ? arrival(time, depth + 1) : 0;
  // The nodes start on the first shelf, so its whole move is for the answers. A reader's plugin gives them one by one.
  if (depth === 0) {
    const own =
      lane && facts.plugins[0]?.isReaders ? share * facts.lanes.length - facts.lanes.indexOf(lane) : share;
    return { opened: 1, fallen: 1, checked: eased(share, 0, 0.3), answered: between(own, 0.1, 1) };
  }
  return {
    opened: eased(share, 0, 0.25),
    fallen: between(share, 0.1, 0.5) ** 2,
    checked: eased(share, 0.5, 0.75),
    answered: between(share, 0.72, 1),
  };
}

export function Drawing({ facts, time, progress, width, call }: DrawingProps<Facts>): ComponentChildren {
  const { plugins, failure } = facts;
  const [left, right] = [width === WIDE ? 112 : 74, width - 5];
  const columns = columnsOf(facts, left, right);
  const broken = plugins.findIndex(({ name }) => name === failure?.plugin);
  const caller = plugins.findIndex(({ name }) => name === call?.callee);
  const asked = columns.find(({ lane }) => lane.name === call?.input);
  const sourceOf = (lane: Lane | undefined): Spot => [
    columns.find((column) => column.lane === lane)?.x ?? left,
    levelOf(lane ? depthOf(lane, facts) : Math.max(0, broken), facts) - STANDING,
  ];
  return (
    <>
      {columns.map((column, index) => (
        <Trail key={index} {...column} facts={facts} time={time} />
      ))}
      {plugins.map((plugin, depth) => (
        <Shelf
          key={plugin.name}
          {...{ facts, plugin, columns, left, right }}
          isBusy={depth < askedIn(facts) && Math.ceil(time) === depth + 1}
          answered={(lane) => turnAt(depth, facts, time, lane).answered}
          opened={turnAt(depth + 1, facts, time).opened}
          failed={depth === broken ? progress('Error') : 0}
        />
      ))}
      <At spot={[left / 2, HEIGHT - 32]} scale={0.56}>
        <Tower tone="scheduler" awake={1} />
        <At spot={[0, -66]}>
          <PodCopy />
        </At>
      </At>
      <Text x={left / 2} y={HEIGHT - 10} tone="scheduler">
        scheduler
      </Text>
      {columns.map((column, index) => (
        <FallingNode key={index} {...column} facts={facts} time={time} />
      ))}
      <At spot={[Math.min(width - 90, Math.max(left + 104, asked?.x ?? left)), levelOf(caller, facts) + 32]}>
        <CallPill call={call} />
      </At>
      {countNodes(facts, 'passes') === 0 && (
        <FailedEvent
          facts={facts}
          spot={[(left + right) / 2, HEIGHT - 3]}
          width={Math.min(380, right - left - 12)}
          written={progress('Result')}
          sourceOf={sourceOf}
        />
      )}
    </>
  );
}

interface NodeProps extends Column {
  readonly facts: Facts;
  readonly time: number;
}

/** The last shelf that the node has landed on, how far it has fallen from there, and the height of its middle. */
function placeOf({ lane, facts, time }: NodeProps): { shelf: number; fall: number; y: number } {
  const falls = Array.from(
    { length: depthOf(lane, facts) },
    (_, depth) => turnAt(depth + 1, facts, time).fallen,
  );
  const shelf = falls.filter((fall) => fall === 1).length;
  const fall = falls[shelf] ?? 0;
  return { shelf, fall, y: mix(levelOf(shelf, facts), levelOf(shelf + 1, facts), fall) - STANDING };
}

/** The way that a node has come. It leaves an outline wherever a plugin saw something on it. */
function Trail(props: NodeProps): ComponentChildren {
  const { lane, x, width, facts } = props;
  const { shelf, fall, y } = placeOf(props);
  const top = levelOf(0, facts) - STANDING;
  return (
    <>
      <At spot={[x, (top + y) / 2]}>
        <Box width={width} height={y - top + MACHINE_HEIGHT} radius={7} fill="var(--glint)" />
      </At>
      {facts.plugins.slice(0, shelf + Math.ceil(fall)).map(({ name }, depth) => {
        const trait = traitAt({ plugin: name, lane, facts, width, checked: 1 });
        return (
          trait && (
            <At key={name} spot={[x, levelOf(depth, facts) - STANDING + 2]} opacity={0.75}>
              <Box
                tone="quiet"
                width={width - 4}
                height={32}
                radius={7}
                fill="none"
                stroke="var(--solid)"
                isDashed
              />
              {trait}
            </At>
          )
        );
      })}
    </>
  );
}

/** On each shelf, the node shows what that plugin looks at, and gets its answer. */
function FallingNode(props: NodeProps): ComponentChildren {
  const { lane, x, width, facts, time } = props;
  const { shelf, fall, y } = placeOf(props);
  const { checked, answered } = turnAt(shelf, facts, time, lane);
  const plugin = facts.plugins[shelf];
  const isStopped = lane.result === 'out' && shelf === depthOf(lane, facts);
  const leaving = isStopped ? 0 : turnAt(shelf + 1, facts, time).opened;
  const hasAnswer = lane.result !== 'none' && !plugin?.isSkipped;
  const tone = answered === 0 ? 'quiet' : isStopped ? 'bad' : plugin ? 'quiet' : 'good';
  return (
    <g data-node={lane.name}>
      {lane.count > 1 && (
        <At spot={[x + 3, y - 4]}>
          <Box tone="quiet" width={width} height={MACHINE_HEIGHT} radius={7} stroke="var(--solid)" />
        </At>
      )}
      <At spot={[x, y]}>
        <Machine name={width < 44 ? lane.name.replace(/^node-/, '') : lane.name} width={width} tone={tone}>
          {(fall > 0 ? undefined : traitAt({ plugin: plugin?.name, lane, facts, width, checked })) ??
            labelOn(lane, width)}
        </Machine>
        <At spot={[0, plugin ? STANDING + 4 : -STANDING - 5]} scale={hasAnswer ? 1 - leaving : 0}>
          <PassOrFail isGood={!isStopped} shown={answered} />
        </At>
      </At>
    </g>
  );
}
