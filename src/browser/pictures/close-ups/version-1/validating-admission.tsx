/** Step 9's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, Group, Switch } from '../kit/controls.tsx';
import { type Facts, isClosed } from '../steps/validating-admission/facts.ts';
import { onePod } from '../steps/validating-admission.tsx';

const levels: readonly ControlOption[] = [
  ['privileged', 'off'],
  ['baseline', 'baseline'],
  ['restricted', 'restricted'],
];

export const closeUp: CloseUp<Facts> = {
  ...onePod,
  program: 'gate/gates.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Group label="Policy reads">
        <Switch setting="lists" item="containers" label="containers" />
        <Switch setting="lists" item="initContainers" label="initContainers" />
      </Group>
      <Choice setting="level" label="PodSecurity" options={levels} />
    </>
  ),
  goals: [
    {
      text: 'Stop the risky Pod, but let nginx in.',
      isMet: ({ gates, earlier }) =>
        gates.some(isClosed) && earlier !== undefined && earlier.stoppedBy === undefined,
      finding: 'baseline checks init containers, too.',
      hint: ({ earlier, gates }) => {
        const gate = gates.find(({ name }) => name === earlier?.stoppedBy);
        if (gate?.name === 'PodSecurity') return 'That level is too strict for plain nginx.';
        return gate?.reads?.some(({ name }) => name === 'initContainers')
          ? 'nginx has no initContainers, so the rule errors.'
          : undefined;
      },
    },
  ],
};
