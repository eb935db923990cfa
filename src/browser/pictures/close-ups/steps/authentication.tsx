/** Step 5: credentials go into a gate that checks their signatures, and a name badge comes out. */
import type { CloseUp } from '../close-up.ts';
import { Choice, Group, Switch } from '../kit/controls.tsx';
import { Drawing } from './authentication/drawing.tsx';
import { type Facts, read, subjects } from './authentication/facts.ts';
import { stops } from './authentication/stops.tsx';

export const closeUp: CloseUp<Facts> = {
  program: 'steps/authentication.ts',
  subject: 'yours: *',
  subjects,
  read,
  stops,
  ground: 'server',
  description:
    'The API server’s first gate has a slot for a certificate and one for a token. It checks their signatures, and prints a name badge.',
  Controls: () => (
    <>
      <Choice
        setting="name"
        label="Name"
        options={[
          ['kubernetes-admin', 'admin'],
          ['sam', 'sam'],
        ]}
      />
      <Choice
        setting="issuer"
        label="Signer"
        options={[
          ['kubernetes', 'CA'],
          ['me', 'you'],
        ]}
      />
      <Group label="Send">
        <Switch setting="sendCertificate" label="certificate" />
        <Switch setting="sendToken" label="token" />
      </Group>
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Log in without a valid certificate.',
      isMet: ({ token }) => token === 'valid',
      finding: 'A token gives you a name, too.',
      hint({ certificate, token }) {
        if (token === 'not checked') return 'Your certificate is still valid.';
        return certificate?.verdict === 'valid' ? undefined : 'What else could you send?';
      },
    },
    {
      text: 'Send a certificate, but get another name.',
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
