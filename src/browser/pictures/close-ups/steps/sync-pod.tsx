/** Step 16: what the kubelet wants, what the node has, and the calls that close the gap. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption } from '../kit/controls.tsx';
import { Drawing } from './sync-pod/drawing.tsx';
import { type Facts, firstIncompletePhase, hasLargeImage, isToken, read } from './sync-pod/facts.ts';
import { totalMillis } from './sync-pod/phases.ts';
import { settings } from './sync-pod/settings.ts';
import { findStopEvents } from './sync-pod/stop-events.ts';
import { formatMillis, stopNames, stops } from './sync-pod/stops.tsx';

const volumeKinds: readonly ControlOption[] = [
  ['', 'nothing'],
  ['emptyDir', 'emptyDir'],
  ['configMap', 'missing ConfigMap'],
];

const GOAL_MILLIS = 700;

const hasStarted = (facts: Facts): boolean => facts.isHeard && !firstIncompletePhase(facts);

const isFast = (facts: Facts): boolean => hasStarted(facts) && totalMillis(facts.phases) < GOAL_MILLIS;

const runsNginx = ({ images }: Facts): boolean => images.some((image) => image.includes('nginx'));

export const closeUp: CloseUp<Facts> = {
  program: 'steps/sync-pod.ts',
  settings,
  subject: 'nginx',
  read,
  stops,
  findStopEvents,
  ground: 'land',
  canBeTall: true,
  description:
    'The kubelet works through a list of what the Pod needs. It mounts the volume itself. Each of the rest has a request to containerd, and a bar for how long that will take.',
  table: ({ phases }) => [
    ['Part', 'Time'],
    ...phases.map(({ name, millis }) => [stopNames[name], formatMillis(millis)]),
  ],
  Controls: () => <Choice setting="volume" label="add" options={volumeKinds} />,
  Drawing,
  isWarmUpDone: hasLargeImage,
  goals: [
    {
      text: `Start nginx in less than ${GOAL_MILLIS} ms, on a node that has to download the image.`,
      idea: 'nginx doesn’t need everything that it waits for.',
      needsCode: true,
      needsWorkingPods: true,
      isMet: (facts) => isFast(facts) && facts.hasDownloaded && runsNginx(facts),
      finding: ({ mountedAfter }) =>
        mountedAfter === undefined
          ? 'nginx never used its token, and without it, there’s no volume to mount.'
          : 'It’s faster, but still waits for a volume.',
      hint(facts) {
        if (facts.mountError) return 'One missing volume holds up everything.';
        if (!hasStarted(facts)) return undefined;
        if (!runsNginx(facts)) return 'The image has to be nginx.';
        if (isFast(facts)) return 'That’s fast enough. Does it work without the cached image?';
        return `That took ${formatMillis(totalMillis(facts.phases))}. Which of the picture’s rows could nginx do without?`;
      },
    },
    {
      text: 'Start nginx without the token, but make the kubelet wait for another volume.',
      needsCode: true,
      needsWorkingPods: true,
      isMet: (facts) =>
        hasStarted(facts) &&
        runsNginx(facts) &&
        facts.mountedAfter !== undefined &&
        !facts.volumes.some(isToken),
      finding: 'The kubelet waits for other volumes, too.',
      hint(facts) {
        if (hasStarted(facts) && !runsNginx(facts)) return 'The image has to be nginx.';
        return facts.volumes.length === 0 ? 'Is it only the token that’s slow?' : undefined;
      },
    },
  ],
};
