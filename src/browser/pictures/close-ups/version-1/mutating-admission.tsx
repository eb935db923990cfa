/** Step 7's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Group, Switch } from '../kit/controls.tsx';
import type { Facts } from '../steps/mutating-admission/facts.ts';
import { onePod } from '../steps/mutating-admission.tsx';

export const closeUp: CloseUp<Facts> = {
  ...onePod,
  program: 'gate/plugins-and-hook.ts',
  settings: undefined,
  Controls: () => (
    <Group label="Webhook">
      <Switch setting="also" item="sidecar" label="adds container" />
      <Switch setting="also" item="unmount" label="deletes volume" />
      <Switch setting="also" item="opt out" label="automount: false" />
    </Group>
  ),
  goals: [
    {
      text: 'Get rid of the token.',
      isMet: ({ containers, rejection }) =>
        rejection === undefined && containers.every(({ hasToken }) => !hasToken),
      finding: 'Plugins run again after a webhook.',
      hint,
    },
  ],
};

function hint({ lines, containers, rejection }: Facts): string | undefined {
  if (rejection !== undefined) return undefined;
  if (lines.some(({ tokenOf, removed }) => tokenOf && removed))
    return 'It came back. What would stop round 2?';
  if (lines.some(({ text }) => text.includes('automountServiceAccountToken: false')))
    return 'Too late: the token is already there.';
  return containers.length > 1 ? 'Who gave the new container a token?' : undefined;
}
