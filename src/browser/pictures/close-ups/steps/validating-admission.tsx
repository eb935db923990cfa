/** Step 9: Pods ride through gates. Each gate is wired to the part of the Pod that it reads. */
import type { CloseUp } from '../close-up.ts';
import { Choice, Group, type Option, Switch } from '../kit/controls.tsx';
import { Drawing } from './validating-admission/drawing.tsx';
import { type Facts, type Gate, isClosed, read } from './validating-admission/facts.ts';
import { stops } from './validating-admission/stops.tsx';

const levels: readonly Option[] = [
  ['privileged', 'off'],
  ['baseline', 'baseline'],
  ['restricted', 'restricted'],
];

export const closeUp: CloseUp<Facts> = {
  program: 'steps/validating-admission.ts',
  subject: 'risky',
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
      text: 'Make your policy stop only risky.',
      isMet: (facts) => stopsOnlyRisky(facts, 'policy'),
      finding: 'A rule only checks the lists it names.',
      hint: (facts) =>
        nginxHint(facts) ??
        (stopsOnlyRisky(facts, 'plugin')
          ? 'That was PodSecurity. Which list does your policy skip?'
          : undefined),
    },
    {
      text: 'Stop only risky, without your policy.',
      isMet: (facts) => stopsOnlyRisky(facts, 'plugin'),
      finding: 'baseline checks init containers, too.',
      hint: nginxHint,
    },
  ],
};

function stopsOnlyRisky({ gates, earlier }: Facts, kind: Gate['kind']): boolean {
  return gates.find(isClosed)?.kind === kind && earlier !== undefined && earlier.stoppedBy === undefined;
}

function nginxHint({ earlier }: Facts): string | undefined {
  if (earlier?.stoppedBy === undefined) return undefined;
  return earlier.stoppedBy === 'PodSecurity'
    ? 'That level is too strict for plain nginx.'
    : 'Your rule rejects plain nginx, too.';
}
