/** Step 7: the Pod passes a row of plugins and webhooks, and each one writes lines into it. */
import type { CloseUp } from '../close-up.ts';
import { BusyDaySwitch, Switch, useSettings } from '../kit/controls.tsx';
import { isInKubeSystem, type PodRow, titleOf } from './admission/day.ts';
import { withBusyDay } from './admission/with-busy-day.tsx';
import { Drawing } from './mutating-admission/drawing.tsx';
import { type Facts, hasNoToken, read } from './mutating-admission/facts.ts';
import { stops } from './mutating-admission/stops.tsx';

const optsOut = ({ text }: { text: string }): boolean => text.includes('automountServiceAccountToken: false');
const podOptsOut = ({ lines }: Facts): boolean => lines.some((line) => line.added === 0 && optsOut(line));
const hadToken = ({ lines }: Facts): boolean => lines.some(({ tokenOf }) => tokenOf);

export const closeUp: CloseUp<Facts> = {
  program: 'steps/mutating-admission.ts',
  subject: 'nginx',
  ...withBusyDay('mutating', { read, stops, Drawing }),
  ground: 'server',
  description: 'The Pod passes a row of plugins. Below them is its YAML, with the author of each new line.',
  Controls: () => (
    <>
      <BusyDaySwitch />
      <Switch setting="disabled" item="ServiceAccount" label="ServiceAccount plugin" inverted />
      {!useSettings()['busyDay'] && <Switch setting="automount" label="automount" />}
      {/* Only programs with the retired settings have these two. */}
      <Switch setting="unmount" label="webhook unmounts" />
      <Switch setting="optOut" label="webhook opts out" />
    </>
  ),
  goals: [
    {
      text: 'Lose the token, but leave automountServiceAccountToken on.',
      isMet: (facts) => hasNoToken(facts) && !podOptsOut(facts),
      finding: (facts) =>
        hadToken(facts) ? 'Your webhook removed the token’s mount.' : 'ServiceAccount added no token.',
      hint: (facts) => (podOptsOut(facts) ? 'automount is off. Who adds the token?' : webhookHint(facts)),
    },
    {
      text: 'On a busy day, give every Pod one sidecar called log.',
      isMet: ({ day }) => day?.rows.every(isDone) ?? false,
      finding: ({ day }) =>
        `Every Pod ${day?.rows.every(hasSidecar) ? '' : 'outside kube-system '}has exactly one log sidecar.`,
      hint: sidecarHint,
    },
  ],
};

const logsIn = ({ containers }: PodRow) => containers[2].filter(({ name }) => name === 'log');
const keepsContainers = ({ containers: [sent, , admitted] }: PodRow): boolean =>
  sent.every(({ name }) => admitted.some((each) => each.name === name));
const hasSidecar = (row: PodRow): boolean => logsIn(row).some(({ isInit }) => !isInit);
/** A Pod with two is never stored. Careful webhooks leave kube-system alone, so that counts, too. */
const isDone = (row: PodRow): boolean =>
  row.isStored && keepsContainers(row) && (hasSidecar(row) || isInKubeSystem(row));

function sidecarHint({ day }: Facts): string | undefined {
  const row = day?.rows.find((each) => !isDone(each));
  if (!row) return undefined;
  if (logsIn(row).length > 1) return `The Pod ${titleOf(row)} has several. Check before you add one.`;
  if (!row.isStored) return `The Pod ${titleOf(row)} is rejected. Select it to see why.`;
  return `The Pod ${titleOf(row)} ${keepsContainers(row) ? 'has none yet' : 'lost a container'}.`;
}

function webhookHint({ lines, rejection }: Facts): string | undefined {
  if (rejection !== undefined) return undefined;
  if (lines.some(({ tokenOf, removed }) => tokenOf && removed))
    return 'It came back. What would stop round 2?';
  const isLate =
    lines.some((line) => line.added > 0 && optsOut(line)) && lines.some(({ tokenOf }) => tokenOf);
  return isLate ? 'Too late: the token is already there.' : undefined;
}
