/** Step 9: Pods ride through gates. Each gate is wired to the part of the Pod that it reads. */
import type { CloseUp } from '../close-up.ts';
import { BusyDaySwitch, Choice, type Option, Switch } from '../kit/controls.tsx';
import { isInKubeSystem, type PodRow, titleOf } from './admission/day.ts';
import { withBusyDay } from './admission/with-busy-day.tsx';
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
  ...withBusyDay('validating', { read, stops, Drawing }),
  ground: 'server',
  description: 'Two Pods ride through gates to etcd. Each gate is wired to the containers that it checks.',
  Controls: () => (
    <>
      <BusyDaySwitch />
      <Switch setting="lists" item="initContainers" label="read initContainers" />
      <Choice setting="level" label="PodSecurity" options={levels} />
    </>
  ),
  goals: [
    {
      text: 'Make your policy stop only risky.',
      isMet: (facts) => stopsOnlyRisky(facts, 'policy'),
      finding: ({ gates }) =>
        gates.find(isClosed)?.reads?.includes('initContainers')
          ? 'Your rule reads initContainers now.'
          : 'Your rule rejects risky, but still skips initContainers.',
      hint: (facts) =>
        nginxHint(facts) ??
        (stopsOnlyRisky(facts, 'plugin')
          ? 'That was PodSecurity. Which list does your policy skip?'
          : undefined),
    },
    {
      text: 'On a busy day, reject privileged Pods, except in kube-system.',
      isMet: ({ day }) => day?.rows.every((row) => !mistakeIn(row)) ?? false,
      finding: 'No privileged Pod got in outside kube-system.',
      hint: ({ day }) => day?.rows.map(mistakeIn).find(Boolean),
    },
  ],
};

function mistakeIn(row: PodRow): string | undefined {
  const [podSecurity, policy] = row.checks;
  if (podSecurity.result === 'rejected') return 'That was PodSecurity. Can your rule do it?';
  if (policy.result === 'failed') return `Your rule has an error for ${titleOf(row)}.`;
  if (isInKubeSystem(row)) return row.isStored ? undefined : 'Your rule can read request.namespace.';
  if (row.isStored !== row.containers[0].some(({ isPrivileged }) => isPrivileged)) return undefined;
  return `The Pod ${titleOf(row)} ${row.isStored ? 'still gets in' : 'isn’t privileged'}.`;
}

function stopsOnlyRisky({ gates, earlier }: Facts, kind: Gate['kind']): boolean {
  return gates.find(isClosed)?.kind === kind && earlier !== undefined && earlier.stoppedBy === undefined;
}

function nginxHint({ earlier }: Facts): string | undefined {
  if (earlier?.stoppedBy === undefined) return undefined;
  return earlier.stoppedBy === 'PodSecurity'
    ? 'That level is too strict for plain nginx.'
    : 'Your rule rejects plain nginx, too.';
}
