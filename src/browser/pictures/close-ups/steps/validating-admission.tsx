/** Step 9: Pods ride through gates. Each gate is wired to the part of the Pod that it reads. */
import type { CloseUp } from '../close-up.ts';
import { Choice, Group, type Option, Switch } from '../kit/controls.tsx';
import { Drawing } from './validating-admission/drawing.tsx';
import { type Facts, isClosed, read } from './validating-admission/facts.ts';
import { stops } from './validating-admission/stops.tsx';

const levels: readonly Option[] = [
  ['privileged', 'off'],
  ['baseline', 'baseline'],
  ['restricted', 'restricted'],
];

export const closeUp: CloseUp<Facts> = {
  program: 'gate/gates.ts',
  read,
  stops,
  ground: 'server',
  description: 'Two Pods ride through gates to etcd. Each gate is wired to the containers that it checks.',
  Controls: () => (
    <>
      <Group label="Policy reads">
        <Switch setting="lists" item="containers" label="containers" />
        <Switch setting="lists" item="initContainers" label="initContainers" />
      </Group>
      <Choice setting="level" label="PodSecurity" options={levels} />
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Stop the risky Pod, but let nginx in.',
      isMet: ({ gates, earlier }) =>
        gates.some(isClosed) && earlier !== undefined && earlier.stoppedBy === undefined,
      finding: 'baseline checks init containers, too.',
      hint: ({ earlier, gates }) => {
        const gate = gates.find(({ name }) => name === earlier?.stoppedBy);
        if (gate?.name === 'PodSecurity') return 'That level is too strict for plain nginx.';
        return gate?.reads?.includes('initContainers')
          ? 'nginx has no initContainers, so the rule errors.'
          : undefined;
      },
    },
  ],
};
