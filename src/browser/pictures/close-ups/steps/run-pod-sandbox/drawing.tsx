/** Step 17's drawing: containerd builds a sandbox. If pause ends, the trays fall, and containerd builds another. */
import type { ComponentChildren } from 'preact';
import { between, eased, mix } from '../../../clock/motion.ts';
import type { DrawingProps } from '../../close-up.ts';
import { At, type Spot, thrown, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Tag, Tower } from '../../kit/things.tsx';
import { Containerd, FLOOR, Floor } from '../node/scenery.tsx';
import { type Facts, hasExited, hasOwnNetwork } from './facts.ts';
import { Container, Network, Pause } from './sandbox.tsx';

export function Drawing({ facts, time, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { sandbox, previous } = facts;
  const first = previous ?? sandbox;
  const [exit, again] = [progress('Exit'), progress('Again')];
  const hasFallen = previous !== undefined || !sandbox.isReady;
  const trayWidth = Math.min(390, width - 24);
  const [before, after] = [
    { sandbox: first, width: trayWidth },
    { sandbox, width: trayWidth },
  ];
  return (
    <>
      <Floor width={width} />
      <Builders width={width} aside={eased(progress('Network'), 0, 0.5)} turns={time} />
      <At spot={[width / 2, FLOOR]}>
        <Network
          {...before}
          made={between(progress('Network'), 0.4, 1)}
          ended={previous ? between(again, 0, 0.3) : hasFallen ? between(exit, 0.6, 1) : 0}
        />
        <Pause {...before} made={progress('pause')} ended={hasFallen ? exit : 0} replaced={again} />
        {first.containers.map((container, index) => (
          <Container
            key={container.name}
            {...before}
            index={index}
            made={progress('Join')}
            ended={hasFallen || hasExited(container) ? exit : 0}
            replaced={previous || container.isRunning ? again : 0}
          />
        ))}
        {previous && hasOwnNetwork(sandbox) && (
          <Network {...after} made={between(again, 0.25, 0.5)} ended={0} />
        )}
        {previous && <Pause {...after} made={between(again, 0.45, 0.8)} ended={0} />}
        {sandbox.containers.map(
          ({ name, isRunning, isReplacement }, index) =>
            isRunning &&
            (previous || isReplacement) && (
              <Container
                key={name}
                {...after}
                index={index}
                made={between(again, previous ? 0.78 : 0, 1)}
                ended={0}
              />
            ),
        )}
        {previous && previous.address !== sandbox.address && (
          <At
            spot={[trayWidth / 2 - 62, mix(-19, -73, eased(again, 0, 0.25))]}
            opacity={between(again, 0, 0.1)}
          >
            <Text isCode>{previous.address}</Text>
            <Wire
              way={[
                [-46, 0],
                [46, 0],
              ]}
              tone="bad"
              drawn={between(again, 0.15, 0.3)}
            />
          </At>
        )}
        {sandbox.moreContainers > 0 && progress('Join') === 1 && (
          <Text x={trayWidth / 2 - 30} y={-204}>{`${sandbox.moreContainers} more`}</Text>
        )}
      </At>
    </>
  );
}

/** The kubelet and containerd start in the middle, and then make room for the sandbox. */
function Builders({
  width,
  aside,
  turns,
}: {
  width: number;
  aside: number;
  turns: number;
}): ComponentChildren {
  const reach = Math.min(150, width * 0.31);
  const kubelet: Spot = thrown([width / 2 - reach, 215], [46, 68], aside);
  const containerd: Spot = thrown([width / 2 + reach, 215], [width - 50, 68], aside);
  const scale = mix(1.35, 0.66, aside);
  const below = 30 * scale + 10;
  return (
    <>
      <At opacity={1 - between(aside, 0.3, 0.8)}>
        <Wire
          way={[thrown(kubelet, containerd, 0.26), thrown(kubelet, containerd, 0.73)]}
          tone="kubelet"
          width={4}
          hasArrow
        />
      </At>
      <At spot={kubelet}>
        <At scale={scale}>
          <Tower tone="kubelet" />
        </At>
        <Text y={below} tone="kubelet">
          kubelet
        </Text>
      </At>
      <At spot={containerd}>
        <At scale={scale}>
          <Containerd turns={turns} />
        </At>
        <Text y={below} tone="runtime">
          containerd
        </Text>
      </At>
      <At spot={thrown([width / 2, 186], containerd, aside, 20)} opacity={1 - between(aside, 0.2, 0.6)}>
        <Tag tone="kubelet">RunPodSandbox</Tag>
      </At>
    </>
  );
}
