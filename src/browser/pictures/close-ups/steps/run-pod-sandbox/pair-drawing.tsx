/** Draws two Pods on one node. They stand on the node's floor if they use its network, or else in one tray each. */
import type { ComponentChildren } from 'preact';
import { between } from '../../../clock/motion.ts';
import { TrayHalf } from '../../../shapes/tray.tsx';
import { type DrawingProps, WIDE } from '../../close-up.ts';
import { ErrorBox, PassOrFail } from '../../kit/basic-shapes.tsx';
import { At, type Spot } from '../../kit/place.tsx';
import { type NodeCamera, toScreen } from '../node/floor-plan.ts';
import { EDGE, Label, LeaderLine } from '../node/labels.tsx';
import { Seat } from '../node/seat.tsx';
import { Kubelet, NodeStage, Pale, Runtime } from '../node/stage.tsx';
import { type Facts, hasOwnNetwork } from './facts.ts';
import type { Pair } from './pair.ts';

const TRAY_SIDE = 96;
/** Each Pod's position along the node's floor. */
const COLUMNS = [100, 222] as const;
const ROW = 172;

export function PairDrawing(
  props: DrawingProps<Facts> & { pair: Pair; camera: NodeCamera },
): ComponentChildren {
  const { facts, pair, camera, progress, width, height } = props;
  const isShared = !hasOwnNetwork(facts.sandbox);
  const result = progress('Result');
  const radius = 32 * camera.zoom;
  const pods = ([0, 1] as const).map((index) => ({
    name: pair.names[index],
    address: pair.addresses[index],
    spot: toScreen(camera, [COLUMNS[index], ROW, 0]),
    tray: {
      at: [COLUMNS[index] - TRAY_SIDE / 2, ROW - TRAY_SIDE / 2, 0],
      width: TRAY_SIDE,
      depth: TRAY_SIDE,
    } as const,
    arrived: index === 0 ? 1 : progress('Second'),
    hasFailed: index === 1 && pair.hasCopyFailed,
  }));
  const sharedLabel: Spot = toScreen(camera, [(COLUMNS[0] + COLUMNS[1]) / 2, ROW, 0], 20, 66);
  return (
    <>
      <NodeStage camera={camera} bounds={width === WIDE ? undefined : [0, -40, width, height]}>
        <Pale>
          <Runtime />
          <Kubelet />
        </Pale>
        {!isShared &&
          pods.toReversed().map(({ name, tray, arrived }) => (
            <g key={name}>
              <TrayHalf area={tray} grown={between(arrived, 0, 0.5)} />
              <TrayHalf area={tray} grown={between(arrived, 0, 0.5)} isFront />
            </g>
          ))}
      </NodeStage>
      {pods.map(({ name, address, spot, arrived, hasFailed }) => {
        const [x, y] = spot;
        const ended = hasFailed ? between(result, 0, 0.5) : 0;
        return (
          <g key={name}>
            <Seat
              spot={spot}
              radius={radius}
              name={name}
              note={ended > 0 ? 'ended' : undefined}
              started={between(arrived, 0.4, 1)}
              ended={ended}
              isFailed={ended > 0}
            />
            <At spot={[x + 0.8 * radius, y - 1.8 * radius]}>
              <PassOrFail isGood={!hasFailed} shown={between(result, 0.5, 1)} />
            </At>
            <At opacity={arrived}>
              {isShared ? (
                <LeaderLine way={[sharedLabel, [x, y + 4]]} tone="kubelet" />
              ) : (
                <Label
                  at={[x + 12, y + 66 * camera.zoom]}
                  to={[x + 12, y + 16]}
                  title="own network"
                  note={address}
                />
              )}
            </At>
          </g>
        );
      })}
      {isShared && (
        <Label
          at={sharedLabel}
          title={`${facts.backdrop.node}’s network`}
          note={pair.addresses[0]}
          tone="kubelet"
        />
      )}
      {pair.portError && (
        <At spot={[width / 2, height - EDGE]} opacity={between(result, 0.5, 1)}>
          <ErrorBox width={width === WIDE ? 440 : 332}>{pair.portError}</ErrorBox>
        </At>
      )}
    </>
  );
}
