/** Step 17's drawing: the kubelet asks, and containerd builds a sandbox below. If pause ends, containerd builds another. */
import type { ComponentChildren } from 'preact';
import { between, eased } from '../../../clock/motion.ts';
import { type DrawingProps, WIDE } from '../../close-up.ts';
import { At, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Tag, Tower } from '../../kit/things.tsx';
import { Containerd, Floor, Missing } from '../node/scenery.tsx';
import type { Facts } from './facts.ts';
import { SandboxTrays } from './sandbox.tsx';

const FLOOR = 300;
const BUILDERS = 84;

export function Drawing({
  facts: { sandbox, previous },
  time,
  progress,
  width,
}: DrawingProps<Facts>): ComponentChildren {
  const [again, network] = [progress('Again'), progress('Network')];
  const [trayWidth, reach] = width === WIDE ? [340, 160] : [290, 128];
  return (
    <>
      <Floor width={width} y={FLOOR} />
      <At spot={[width / 2, BUILDERS]}>
        <Wire
          way={[
            [38 - reach, -16],
            [reach - 42, -16],
          ]}
          tone="kubelet"
          width={3}
          hasArrow
        />
        <At spot={[-4, -16]}>
          <Tag tone="kubelet">
            {progress('Join') > 0 && !(previous && again > 0) ? 'StartContainer' : 'RunPodSandbox'}
          </Tag>
        </At>
        <At spot={[-reach, 0]} scale={0.75}>
          <Tower tone="kubelet" />
        </At>
        <Text x={-reach} y={30} tone="kubelet">
          kubelet
        </Text>
        <At spot={[reach, 0]} scale={0.85}>
          <Containerd turns={time} />
        </At>
        <Text x={reach} y={30} tone="runtime">
          containerd
        </Text>
      </At>
      <At spot={[width / 2, FLOOR]} scale={1.15}>
        <At opacity={1 - eased(network, 0, 0.4)}>
          <Missing d={`M${-trayWidth / 2}-112V-2h${trayWidth}V-112`} />
          <Text y={-56}>no sandbox yet</Text>
        </At>
        <At opacity={previous ? 1 - eased(again, 0, 0.2) : 1}>
          <SandboxTrays
            title="sandbox"
            sandbox={previous ?? sandbox}
            width={trayWidth}
            network={network}
            pause={progress('pause')}
            joined={progress('Join')}
            exited={progress('Exit')}
            restarted={again}
          />
        </At>
        {previous && (
          <SandboxTrays
            title="new sandbox"
            sandbox={sandbox}
            width={trayWidth}
            network={between(again, 0.2, 0.45)}
            pause={between(again, 0.45, 0.8)}
            joined={between(again, 0.8, 1)}
          />
        )}
      </At>
    </>
  );
}
