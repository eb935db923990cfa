/** Step 5's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, optionsOf } from '../kit/controls.tsx';
import type { Facts } from '../steps/authentication/facts.ts';
import { closeUp as current } from '../steps/authentication.tsx';

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'gate/who-am-i.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Choice
        setting="certificate"
        label="Certificate"
        options={optionsOf('valid', 'self-signed', 'expired', 'none')}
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
