/** Step 17's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, Switch } from '../kit/controls.tsx';
import { type Facts, hasExited } from '../steps/run-pod-sandbox/facts.ts';
import { closeUp as current } from '../steps/run-pod-sandbox.tsx';

const victims: readonly ControlOption[] = [
  ['', 'nothing'],
  ['nginx', 'nginx'],
  ['pause', 'pause'],
];

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'node/sandbox.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Choice setting="victim" label="kill" options={victims} />
      <Switch setting="hostNetwork" label="hostNetwork" />
    </>
  ),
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
