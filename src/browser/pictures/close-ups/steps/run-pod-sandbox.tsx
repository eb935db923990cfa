/** Step 17: pause keeps open the Linux namespaces that a Pod's containers share. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, optionsOf, Switch } from '../kit/controls.tsx';
import { Drawing } from './run-pod-sandbox/drawing.tsx';
import { type Facts, hasExited, hasOwnNetwork, read, sharesProcessIds } from './run-pod-sandbox/facts.ts';
import { settings } from './run-pod-sandbox/settings.ts';
import { findStopEvents } from './run-pod-sandbox/stop-events.ts';
import { stops } from './run-pod-sandbox/stops.tsx';

const victims = ['', 'nginx', 'pause'].map((name): ControlOption => [name, name || 'nothing']);
const policies = optionsOf('Always', 'Never');

const owners = { node: 'the node', pod: 'the Pod', process: 'each container' };

const runs = (image: string, { sandbox }: Facts): boolean =>
  sandbox.runningImages.some((each) => each.includes(image));

export const closeUp: CloseUp<Facts> = {
  program: 'steps/run-pod-sandbox.ts',
  settings,
  subject: 'nginx',
  read,
  stops,
  findStopEvents,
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
    </>
  ),
  Drawing,
  isWarmUpDone: ({ sandbox }) => sharesProcessIds(sandbox),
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
    {
      text: 'Run redis as well as nginx, without starting a second pause.',
      idea: 'Its image is called `redis`.',
      needsCode: true,
      isMet: (facts) => !facts.previous && runs('nginx', facts) && runs('redis', facts),
      finding: 'One pause serves the whole Pod, and nginx can reach redis at localhost.',
      hint(facts) {
        const { sandbox, backdrop } = facts;
        if (!sandbox.isReady || facts.previous) return undefined;
        if (!runs('nginx', facts)) return 'nginx has to run, too.';
        if (backdrop.containers.length > 1) return 'redis isn’t running. Check the new container’s image.';
        return facts.hasOtherPods
          ? 'redis isn’t in nginx’s sandbox. What gets a sandbox of its own, and what doesn’t?'
          : undefined;
      },
    },
  ],
};
