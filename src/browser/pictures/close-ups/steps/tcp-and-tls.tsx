/** Step 3: the machine that answers sends a certificate, and kubectl checks it three ways before the Pod leaves the laptop. */

import type { CloseUp } from '../close-up.ts';
import { Choice } from '../kit/controls.tsx';
import { Drawing } from './tcp-and-tls/drawing.tsx';
import { type Facts, read, subjects } from './tcp-and-tls/facts.ts';
import { settings } from './tcp-and-tls/settings.ts';
import { findStopEvents } from './tcp-and-tls/stop-events.ts';
import { stops } from './tcp-and-tls/stops.tsx';

export const closeUp: CloseUp<Facts> = {
  program: 'steps/tcp-and-tls.ts',
  settings,
  subject: '*run *',
  subjects,
  read,
  stops,
  findStopEvents,
  ground: 'kubectl',
  description:
    'A road leads from your laptop to the machine that answers. Its certificate comes back, and gets three checks.',
  table: ({ deadEnd, today, until, host, isListed, peer }) =>
    deadEnd
      ? undefined
      : [
          ['Check', 'kubectl', 'Certificate'],
          ['Date', `today is ${today}`, `valid until ${until}`],
          ['Address', `wants ${host}`, isListed ? 'lists it' : 'doesn’t list it'],
          ['Signer', 'trusts your CA', peer === 'forger' ? 'another CA' : 'your CA'],
        ],
  Controls: () => (
    <Choice
      setting="impostor"
      label="Impostor"
      options={[
        ['', 'none'],
        ['impostor.crt', 'forged'],
        ['apiserver.crt', 'stolen keys'],
      ]}
    />
  ),
  Drawing,
  isWarmUpDone: ({ failed }) => failed === 'address',
  goals: [
    {
      text: 'Get an impostor past all three checks.',
      isMet: ({ peer, failed, isUnchecked }) => peer !== 'server' && !failed && !isUnchecked,
      finding: 'Stolen keys pass every check.',
      hint: ({ isUnchecked }) =>
        isUnchecked ? 'kubectl skipped the checks. Which impostor would pass them?' : undefined,
    },
    {
      text: 'Let an impostor read your Pod, without the Pod being created.',
      idea: "`await cluster.proxy({ certificate: 'impostor.crt' });` sends one in.",
      needsCode: true,
      isMet: ({ peer, hasPod, failed, status = 0 }) =>
        peer !== 'server' && hasPod && !failed && status >= 400,
      finding: ({ peer }) =>
        peer === 'forger'
          ? 'The impostor passed your Pod on. But a forger can’t sign as you, so the API server refused it.'
          : 'The impostor read a request that failed.',
      hint,
    },
  ],
};

function hint({ peer, failed, isUnchecked, hasPod, status }: Facts): string | undefined {
  if (peer === 'server')
    return isUnchecked
      ? 'The real API server answered. No impostor was there when the command ran.'
      : undefined;
  if (failed) return 'kubectl checked the certificate, and hung up. What would make it talk to anyone?';
  if (!hasPod) return 'That command doesn’t send a Pod.';
  return status === 201 ? 'Created, too: this impostor has your key.' : undefined;
}
