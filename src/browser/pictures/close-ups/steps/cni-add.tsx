/** Step 18: a CNI plugin lays a cable from the node's network into the Pod's, and a packet travels along it. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption } from '../kit/controls.tsx';
import { Drawing } from './cni-add/drawing.tsx';
import { type Facts, read } from './cni-add/facts.ts';
import { settings } from './cni-add/settings.ts';
import { findStopEvents } from './cni-add/stop-events.ts';
import { stops } from './cni-add/stops.tsx';

const linkStates: readonly ControlOption[] = [
  ['up', 'plugged in'],
  ['down', 'unplugged'],
];

export const closeUp: CloseUp<Facts> = {
  program: 'steps/cni-add.ts',
  settings,
  subject: 'nginx',
  read,
  stops,
  findStopEvents,
  ground: 'land',
  canBeTall: true,
  description:
    'containerd starts plugins, which lay a cable across the node to a tray, the Pod’s network. They give the Pod’s end an address from the node’s range, and exit. Later, a packet travels through the cable.',
  table: ({ range, cable, status }) => [
    ['Part', 'Value'],
    ['The node’s range', range ?? 'none'],
    ['The Pod’s end of the cable', cable ? `${cable.podEnd}, ${cable.address}` : 'none'],
    ['What kubectl shows', status],
  ],
  Controls: () => <Choice setting="link" label="cable" options={linkStates} />,
  Drawing,
  isWarmUpDone: ({ packet, running }) =>
    packet?.port === 80 && packet.outcome === 'refused' && running.length > 0,
  goals: [
    {
      text: 'Keep the Pod’s container from starting, but still let the Pod get an address.',
      needsCode: true,
      isMet: (facts) =>
        facts.cable !== undefined &&
        isWithoutContainer(facts) &&
        !isStarting(facts) &&
        (facts.hasPause || (!!facts.packet && facts.packet.outcome !== 'lost')),
      finding: 'The plugins hand out the address before any container starts.',
      hint(facts) {
        const { packet, container, status } = facts;
        if (isStarting(facts)) return 'The run ends while the container is still being created.';
        if (packet?.outcome === 'lost') return 'It’s cut off, but the container still runs.';
        if (packet?.outcome !== 'refused') return undefined;
        return container
          ? 'A container still runs. What does the node need before it can start one?'
          : `The container has exited, but kubectl still says ${status}. Keep it from starting at all.`;
      },
    },
    {
      text: 'Get an answer from the Pod’s address while its container isn’t running.',
      idea: 'The node also has `ping -c 1 10.244.1.2`.',
      needsCode: true,
      isMet: (facts) => facts.packet?.outcome === 'answered' && isWithoutContainer(facts),
      finding: 'The address works without any container.',
      hint({ packet }) {
        if (packet?.outcome === 'lost') return 'With the cable unplugged, nothing gets there.';
        if (packet?.outcome === 'refused') return 'It got there, but curl needs a server.';
        return packet && packet.port === undefined
          ? 'The container is running. Did the answer need it?'
          : undefined;
      },
    },
    {
      text: 'Keep the request from reaching your Pod, but leave its cable plugged in.',
      idea: 'What else does a packet need? The script can delete things with `ip KIND del ADDRESS`.',
      needsCode: true,
      isMet: ({ packet }) => packet?.outcome === 'lost' && packet.isPluggedIn && packet.missing !== 'cable',
      finding: 'A cable isn’t enough, and kubectl doesn’t notice what’s missing.',
      hint({ packet, cable }) {
        if (!packet) return cable && 'Keep calling the Pod’s own address.';
        if (packet.outcome === 'refused') return 'It was refused, so it still got there.';
        return packet.outcome === 'lost'
          ? 'That breaks the cable. How does the node know which cable to use?'
          : undefined;
      },
    },
  ],
};

/**
 * Whether no container is running and kubectl shows that too. It still says Running for up to a second after
 * an exit.
 */
const isWithoutContainer = ({ container, status }: Facts): boolean =>
  container === undefined && !status.endsWith(' Running');

const isStarting = ({ status }: Facts): boolean => status.endsWith(' ContainerCreating');
