/** Step 7: the Pod passes a row of plugins and webhooks, and each one writes lines into it. */
import type { CloseUp } from '../close-up.ts';
import { Group, Switch } from '../kit/controls.tsx';
import { Drawing } from './mutating-admission/drawing.tsx';
import { type Facts, hasNoToken, read } from './mutating-admission/facts.ts';
import { stops } from './mutating-admission/stops.tsx';

const optsOut = ({ text }: { text: string }): boolean => text.includes('automountServiceAccountToken: false');
const podOptsOut = ({ lines }: Facts): boolean => lines.some((line) => line.added === 0 && optsOut(line));
const hadToken = ({ lines }: Facts): boolean => lines.some(({ tokenOf }) => tokenOf);

export const closeUp: CloseUp<Facts> = {
  program: 'steps/mutating-admission.ts',
  subject: 'nginx',
  read,
  stops,
  ground: 'server',
  description: 'The Pod passes a row of plugins. Below them is its YAML, with the author of each new line.',
  Controls: () => (
    <>
      <Switch setting="automount" label="Pod: automount" />
      <Switch setting="disabled" item="ServiceAccount" label="ServiceAccount plugin" inverted />
      <Group label="Webhook">
        <Switch setting="unmount" label="unmounts" />
        <Switch setting="optOut" label="opts out" />
      </Group>
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Lose the token, but keep automount on.',
      isMet: (facts) => hasNoToken(facts) && !podOptsOut(facts),
      finding: 'One plugin adds the token.',
      hint: (facts) => (podOptsOut(facts) ? 'automount is off. Who adds the token?' : webhookHint(facts)),
    },
    {
      text: 'Let the plugin add it, and still lose it.',
      isMet: (facts) => hasNoToken(facts) && hadToken(facts),
      finding: 'Plugins run again after a webhook.',
      hint: webhookHint,
    },
  ],
};

function webhookHint({ lines, rejection }: Facts): string | undefined {
  if (rejection !== undefined) return undefined;
  if (lines.some(({ tokenOf, removed }) => tokenOf && removed))
    return 'It came back. What would stop round 2?';
  const isLate =
    lines.some((line) => line.added > 0 && optsOut(line)) && lines.some(({ tokenOf }) => tokenOf);
  return isLate ? 'Too late: the token is already there.' : undefined;
}
