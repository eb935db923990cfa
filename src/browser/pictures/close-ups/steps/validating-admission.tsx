/** Step 9: Pods ride through gates. Each gate is wired to the part of the Pod that it reads. */
import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, Switch } from '../kit/controls.tsx';
import { type WithTable, withTable } from './admission/with-table.tsx';
import { Drawing } from './validating-admission/drawing.tsx';
import { type Facts, read } from './validating-admission/facts.ts';
import { judge } from './validating-admission/goals.ts';
import { settings } from './validating-admission/settings.ts';
import { findStopEvents } from './validating-admission/stop-events.ts';
import { stops } from './validating-admission/stops.tsx';

export const levels: readonly ControlOption[] = [
  ['privileged', 'off'],
  ['baseline', 'baseline'],
  ['restricted', 'restricted'],
];

/** The part of the close-up that draws a single Pod. `withTable` adds the table of requests. */
const onePod = {
  program: 'steps/validating-admission.ts',
  subject: 'risky',
  read,
  stops,
  findStopEvents,
  Drawing,
  ground: 'server',
  description: 'A Pod rides through gates to etcd. Each gate is wired to the fields that it reads.',
  table: ({ gates }: Facts) => [
    ['Check', 'Result', 'What it read'],
    ...gates.map(({ name, level, outcome, reads }) => [
      level ? `${name} (${level})` : name,
      outcome,
      reads ? reads.map(({ name, content }) => `${name}: ${content}`).join(', ') || 'nothing' : 'unknown',
    ]),
  ],
} as const;

export const closeUp: CloseUp<WithTable<Facts>> = {
  ...onePod,
  ...withTable(onePod, judge),
  settings,
  Controls: () => (
    <>
      <Switch setting="sendsRisky" label="send risky" />
      <Choice setting="level" label="PodSecurity" options={levels} />
    </>
  ),
  isWarmUpDone: (facts) =>
    !facts.table &&
    facts.pod === 'nginx' &&
    facts.gates.some(({ kind, outcome }) => kind === 'policy' && outcome === 'rejected') &&
    !facts.rejection?.includes('No privileged containers'),
  goals: [
    {
      text: 'Make your policy reject the Pod risky, and still allow nginx.',
      idea: 'It has a privileged container in `spec.initContainers`. To send it, switch on “send risky”.',
      needsCode: true,
      isMet: ({ judgments }) => judgments['twoPods']?.isMet === true,
      finding: 'Your policy rejects risky, and nginx still gets in.',
      hint: ({ judgments }) => judgments['twoPods']?.hint,
    },
    {
      text: 'Add a rule that requires the label “run”, and lets nginx in.',
      idea: 'That label is the field `object.metadata.labels.run`.',
      // The workbench's goal has the number 2.
      number: 3,
      needsCode: true,
      isMet: ({ judgments }) => judgments['label']?.isMet === true,
      finding: 'Your rule found the label. Ask for another one, and see what happens to nginx.',
      hint: ({ judgments }) => judgments['label']?.hint,
    },
  ],
};
