/** Step 5: credentials go into a machine that checks their signatures, and a name badge comes out. */
import type { CloseUp } from '../close-up.ts';
import { Choice } from '../kit/controls.tsx';
import { Drawing } from './authentication/drawing.tsx';
import { type Facts, read, subjects } from './authentication/facts.ts';
import { stops } from './authentication/stops.tsx';

export const closeUp: CloseUp<Facts> = {
  program: 'gate/who-am-i.ts',
  subjects,
  read,
  stops,
  ground: 'server',
  description:
    'A machine has a slot for a certificate and one for a token. It checks their signatures, and prints a name badge.',
  Controls: () => (
    <>
      <Choice
        setting="certificate"
        label="Certificate"
        options={['valid', 'self-signed', 'expired', 'none'].map((each) => [each, each])}
      />
      <Choice
        setting="token"
        label="Token"
        options={[
          ['none', 'none'],
          ['real', 'real'],
          ['made-up', 'fake'],
        ]}
      />
    </>
  ),
  Drawing,
  goals: [
    {
      text: 'Send a certificate, but get another name.',
      isMet: ({ certificate, user }) => !!certificate && !!user && user.name !== certificate.commonName,
      finding: 'The first check that passes decides.',
      hint,
    },
  ],
};

function hint({ certificate, token, user }: Facts): string | undefined {
  if (!certificate) return user && 'Another name, but you sent no certificate.';
  if (token === 'not checked') return 'When would the token get a turn?';
  return user ? undefined : 'What else could give you a name?';
}
