/** Step 17: pause holds up the Linux namespaces that a Pod's containers share. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type Option, Switch } from '../kit/controls.tsx';
import { Drawing } from './run-pod-sandbox/drawing.tsx';
import { type Facts, hasOwnNetwork, read } from './run-pod-sandbox/facts.ts';
import { stops } from './run-pod-sandbox/stops.tsx';

const victims = ['nginx', 'pause'].map((name): Option => [name, name]);

export const closeUp: CloseUp<Facts> = {
  program: 'steps/run-pod-sandbox.ts',
  subject: 'nginx',
  read,
  stops,
  ground: 'runtime',
  description:
    'Each Linux namespace is a tray. The shared ones hang from pause on ropes, and the containers sit in them. The network’s tray stands on a file.',
  Controls: () => (
    <>
      <Choice setting="victim" label="kill" options={victims} />
      <Switch setting="hostNetwork" label="hostNetwork" />
      <Switch setting="shareProcessNamespace" label="shareProcessNamespace" />
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Get a new sandbox without deleting the Pod.',
      isMet: ({ previous }) => previous !== undefined,
      finding: 'When pause ends, so does the sandbox.',
      hint: ({ sandbox }) =>
        hasOwnNetwork(sandbox) ? undefined : 'It’s still the first sandbox. What keeps it open?',
    },
    {
      text: 'Get a new sandbox with the same address.',
      isMet: ({ sandbox, previous }) => previous?.address === sandbox.address,
      finding: 'The node’s network outlives any sandbox.',
      hint({ sandbox, previous }) {
        if (previous) return 'New sandbox, but a new network, too.';
        return hasOwnNetwork(sandbox) ? undefined : 'Same address, but it’s the old sandbox.';
      },
    },
  ],
};
