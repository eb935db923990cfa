/** Step 29's close-up: `kubectl get` is answered from etcd, but `exec` and `logs` need the Pod's node. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, Switch } from '../kit/controls.tsx';
import { Drawing } from './logs-and-exec/drawing.tsx';
import { type CommandTrip, type Facts, read, targetedPods } from './logs-and-exec/facts.ts';
import { settings } from './logs-and-exec/settings.ts';
import { findStopEvents } from './logs-and-exec/stop-events.ts';
import { stops } from './logs-and-exec/stops.tsx';

const parts: readonly ControlOption[] = [
  ['', 'nothing'],
  ['kubelet/node-1', 'kubelet'],
  ['containerd/node-1', 'containerd'],
  ['node-1', 'node'],
];

export const closeUp: CloseUp<Facts> = {
  program: 'steps/logs-and-exec.ts',
  settings,
  subject: 'nginx',
  subjects: targetedPods,
  read,
  stops,
  findStopEvents,
  ground: 'server',
  description:
    'kubectl, the API server and etcd are above a node. A wire leads down to the kubelet’s port 10250, and on to containerd, the container and its log file.',
  table: ({ trips }) => [
    ['Command', 'Answer'],
    ...trips.map(({ verb, error, printed }) => [verb, error ?? printed]),
  ],
  Controls: () => (
    <>
      <Choice setting="stopped" label="stop" options={parts} />
      <Switch setting="isDeleted" label="delete the Pod" />
    </>
  ),
  Drawing,
  isWarmUpDone: ({ trips }) =>
    trips.some(
      ({ verb, failure, program, printed }) =>
        verb === 'exec' && !failure && program !== 'curl' && printed !== '',
    ),
  goals: [
    {
      text: 'Make kubectl logs fail, although the kubelet takes the call.',
      isMet: ({ trips }) =>
        trips.some(({ verb, isConnected, failure }) => verb === 'logs' && isConnected && failure),
      finding: (facts) =>
        tripOf(facts, 'logs')?.failure === 'no runtime'
          ? 'The kubelet needs containerd to find the log file.'
          : 'Reaching the kubelet isn’t always enough to get a log.',
      hint: (facts) =>
        tripOf(facts, 'logs')?.failure &&
        'The call never reached the kubelet. What does the kubelet depend on?',
    },
    {
      text: 'Delete the Pod, but keep its log file on a node that you can still reach.',
      isMet: (facts) =>
        isDeleted(facts.end) && facts.end.file === 'there' && facts.end.node === 'up' && !endsEarly(facts),
      finding: 'The file stays until the kubelet removes the container.',
      hint(facts) {
        const { end } = facts;
        if (!isDeleted(end)) return undefined;
        if (end.file === 'gone') return 'The file is gone. Which program cleans up after a Pod?';
        if (end.node !== 'up') return 'ssh can’t reach this node. Stop less of it.';
        return endsEarly(facts)
          ? 'The run ends before the node can clean up. Is the file still there later?'
          : undefined;
      },
    },
  ],
};

const tripOf = ({ trips }: Facts, wanted: CommandTrip['verb']): CommandTrip | undefined =>
  trips.find(({ verb }) => verb === wanted);

const isDeleted = ({ pod }: Facts['end']): boolean => pod === 'terminating' || pod === 'gone';

/** Whether a working node hasn't had the time to remove the deleted Pod's files. */
const endsEarly = ({ end, secondsSinceDeletion }: Facts): boolean =>
  end.hasKubelet && end.hasRuntime && secondsSinceDeletion < 5;
