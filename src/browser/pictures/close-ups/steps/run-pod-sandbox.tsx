/** Step 17: pause keeps open the Linux namespaces that a Pod's containers share. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, optionsOf, Switch } from '../kit/controls.tsx';
import { Drawing } from './run-pod-sandbox/drawing.tsx';
import { type Facts, hasExited, hasOwnNetwork, read } from './run-pod-sandbox/facts.ts';
import { settings } from './run-pod-sandbox/settings.ts';
import { findStopEvents } from './run-pod-sandbox/stop-events.ts';
import { stops } from './run-pod-sandbox/stops.tsx';

const victims = ['', 'nginx', 'pause'].map((name): ControlOption => [name, name || 'nothing']);
const policies = optionsOf('Always', 'Never');

const owners = { node: 'the node', pod: 'the Pod', process: 'each container' };

export const closeUp: CloseUp<Facts> = {
  program: 'steps/run-pod-sandbox.ts',
  settings,
  subject: 'nginx',
  read,
  stops,
  findStopEvents,
  showsFailure: ({ previous }, { exit }) => exit !== undefined && previous !== undefined,
  ground: 'land',
  canBeTall: true,
  description:
    'On the node, the sandbox is a stack of trays, one for each Linux namespace that the Pod shares. A file holds the network’s tray open, and pause holds the others. The containers sit next to pause.',
  table({ sandbox, error, pair }) {
    if (error) return undefined;
    return pair
      ? [['Pod', 'Address'], ...pair.names.map((name, at) => [name, pair.addresses[at] ?? ''])]
      : [['Namespace', 'Belongs to'], ...sandbox.namespaces.map(({ type, owner }) => [type, owners[owner]])];
  },
  Controls: () => (
    <>
      <Choice setting="victim" label="kill" options={victims} />
      <Switch setting="hostNetwork" label="hostNetwork" />
      <Choice setting="restartPolicy" label="restart" options={policies} />
      <Switch setting="shareProcessNamespace" label="share process IDs" />
    </>
  ),
  Drawing,
  isWarmUpDone: ({ sandbox }) =>
    sandbox.namespaces.some(({ type, owner }) => type === 'pid' && owner === 'pod'),
  goals: [
    {
      text: 'Make containerd build a second sandbox, without deleting the Pod.',
      isMet: ({ previous }) => previous !== undefined,
      finding: 'When pause ends, so does the sandbox.',
      hint: ({ sandbox }) =>
        sandbox.isReady && sandbox.containers.some(hasExited)
          ? 'It’s still the first sandbox. What keeps it open?'
          : undefined,
    },
    {
      text: 'Get a second sandbox that has the same IP address as the first.',
      isMet: ({ sandbox, previous }) => previous?.address === sandbox.address,
      finding: 'The node’s network outlives any sandbox.',
      hint({ sandbox, previous, error }) {
        if (previous) return 'New sandbox, but a new network, too.';
        return error || hasOwnNetwork(sandbox) ? undefined : 'Same address, but it’s the old sandbox.';
      },
    },
  ],
};
