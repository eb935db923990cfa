/** Step 8: the API server fills in the Pod's missing lines, and then a gate checks it for mistakes. */

import type { CloseUp } from '../close-up.ts';
import { Choice, type ControlOption, optionsOf } from '../kit/controls.tsx';
import { Drawing } from './defaulting-and-validation/drawing.tsx';
import { type Facts, read, subjects } from './defaulting-and-validation/facts.ts';
import { settings } from './defaulting-and-validation/settings.ts';
import { findStopEvents } from './defaulting-and-validation/stop-events.ts';
import { stops, table } from './defaulting-and-validation/stops.tsx';

const NONE: ControlOption = ['', 'none'];

const pullPolicyIn = ({ lines }: Facts) => lines.find(({ text }) => text.includes('imagePullPolicy:'));

export const closeUp: CloseUp<Facts> = {
  program: 'steps/defaulting-and-validation.ts',
  settings,
  subject: 'nginx',
  subjects,
  read,
  stops,
  findStopEvents,
  ground: 'server',
  description:
    'The API server writes its defaults between your lines of the Pod. Then the Pod comes to a gate that checks it for mistakes.',
  table,
  Controls: () => (
    <>
      <Choice setting="cpuLimit" label="CPU limit" options={[NONE, ...optionsOf('2')]} />
      <Choice setting="cpuRequest" label="request" options={[NONE, ...optionsOf('500m', '3')]} />
    </>
  ),
  Drawing,
  isWarmUpDone: ({ lines, mistakes }) =>
    mistakes?.length === 0 &&
    lines.some(({ field, origin }) => field === 'spec.terminationGracePeriodSeconds' && origin === 'sent'),
  goals: [
    {
      text: 'Give nginx a limit of two CPUs, but reserve only half a CPU.',
      idea: 'A container’s `resources` can have `limits` and `requests`, each like `{ cpu: 1 }`.',
      isMet: ({ limits, requests, node }) => !!node && limits.cpu?.value === 2 && requests.cpu?.value === 0.5,
      finding: ({ requests }) =>
        requests.cpu?.origin === 'sent'
          ? 'Your own request stays as it is.'
          : 'The scheduler only reserves the request.',
      hint({ limits, requests }) {
        if (!requests.cpu) return undefined;
        if (limits.cpu?.value !== 2) return 'The limit has to be two CPUs.';
        return requests.cpu.value === 0.5
          ? undefined
          : 'The request is what gets reserved. Half a CPU is 500m.';
      },
    },
    {
      text: 'Make the API server fill in another imagePullPolicy, without writing one yourself.',
      needsCode: true,
      isMet: (facts) =>
        facts.mistakes?.length === 0 &&
        pullPolicyIn(facts)?.origin === 'default' &&
        pullPolicyIn(facts)?.text.endsWith('IfNotPresent') === true,
      finding: 'The node will only download this image if it doesn’t have it yet.',
      hint(facts) {
        if (pullPolicyIn(facts)?.origin === 'sent')
          return 'You wrote that one. What does the default depend on?';
        return facts.lines.some(({ text }) => /image: (?!nginx$)/.test(text)) &&
          pullPolicyIn(facts)?.text.endsWith('Always')
          ? 'That image means the latest version too, so the default is still Always.'
          : undefined;
      },
    },
  ],
};
