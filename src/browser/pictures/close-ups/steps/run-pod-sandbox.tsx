/** Step 17: pause holds up the Linux namespaces that a Pod's containers share. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type Option, Switch } from '../kit/controls.tsx';
import { Drawing } from './run-pod-sandbox/drawing.tsx';
import { type Facts, hasExited, read } from './run-pod-sandbox/facts.ts';
import { stops } from './run-pod-sandbox/stops.tsx';

const victims: readonly Option[] = [
  ['', 'nothing'],
  ['nginx', 'nginx'],
  ['pause', 'pause'],
];

export const closeUp: CloseUp<Facts> = {
  program: 'node/sandbox.ts',
  read,
  stops,
  ground: 'runtime',
  description:
    'Each Linux namespace is a tray. The shared ones hang from pause on ropes, and the containers sit in them. The network’s tray stands on a file.',
  Controls: () => (
    <>
      <Choice setting="victim" label="kill" options={victims} />
      <Switch setting="hostNetwork" label="hostNetwork" />
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Replace the sandbox. Keep its IP.',
      isMet: ({ sandbox, previous }) => previous?.address === sandbox.address,
      finding: 'The node’s network outlives any sandbox.',
      hint({ sandbox, previous }) {
        if (previous) return 'New sandbox, but a new network, too.';
        return sandbox.containers.some(hasExited) ? 'Same address, but it’s the old sandbox.' : undefined;
      },
    },
  ],
};
