/** Step 5: the API server's first gate checks the request's credentials, and takes a name from them. */

import type { CloseUp } from '../close-up.ts';
import { Choice } from '../kit/controls.tsx';
import { Drawing } from './authentication/drawing.tsx';
import { type Facts, read, subjects } from './authentication/facts.ts';
import { settings } from './authentication/settings.ts';
import { findStopEvents } from './authentication/stop-events.ts';
import { stops } from './authentication/stops.tsx';

export const closeUp: CloseUp<Facts> = {
  program: 'steps/authentication.ts',
  settings,
  subject: 'yours: *',
  subjects,
  read,
  stops,
  findStopEvents,
  ground: 'server',
  description:
    'The Pod waits at the API server’s first gate. The gate checks the certificate’s signature, copies its name and group, and opens.',
  table: ({ certificate, token, user }) => [
    ['Field', 'Value'],
    [
      'Certificate',
      certificate
        ? [
            `CN=${certificate.commonName}`,
            ...certificate.organizations.map((name) => `O=${name}`),
            certificate.verdict,
          ].join(', ')
        : 'none',
    ],
    ['Token', token],
    ['User', user?.name ?? 'none'],
    ['Groups', user?.groups.join(', ') || 'none'],
  ],
  Controls: () => (
    <Choice
      setting="issuer"
      label="Signer"
      options={[
        ['kubernetes', 'CA'],
        ['me', 'you'],
      ]}
    />
  ),
  Drawing,
  isWarmUpDone: ({ certificate, user }) =>
    !!user && user.name === certificate?.commonName && user.name !== 'kubernetes-admin',
  goals: [
    {
      text: 'Log in without a valid certificate.',
      needsCode: true,
      isMet: ({ token }) => token === 'valid',
      finding: ({ isForbidden }) =>
        `A token gives you a name, too.${isForbidden ? ' This name isn’t allowed to do what you asked for, and the next step explains why.' : ''}`,
      hint({ certificate, token, user }) {
        if (token === 'not checked') return 'You still send a valid certificate, and it’s checked first.';
        if (certificate?.verdict === 'valid') return undefined;
        return user
          ? 'You got through as anonymous, without logging in. What else does the API server accept?'
          : 'That didn’t get you a name. What else could you send?';
      },
    },
    {
      text: 'Send a certificate, but get a username that isn’t in it.',
      needsCode: true,
      isMet: ({ certificate, user }) => !!certificate && !!user && user.name !== certificate.commonName,
      finding: ({ token, user }) =>
        token === 'valid'
          ? 'The first check that passes decides.'
          : `The API server calls you ${user?.name}.`,
      hint,
    },
  ],
};

function hint({ certificate, token, user }: Facts): string | undefined {
  if (!certificate) return user && 'Another name, but you sent no certificate.';
  if (token === 'not checked') return 'When would the token get a turn?';
  return user ? undefined : 'What else could give you a name?';
}
