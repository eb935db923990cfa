/** The authentication picture's stops (keyframes): each credential check, and then the resulting user. */
import type { ComponentChildren } from 'preact';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import type { Facts } from './facts.ts';

const certificateVerdicts = {
  valid: 'The signature matches the cluster’s certificate authority (CA).',
  'unknown authority': 'The cluster’s CA didn’t sign this certificate.',
  expired: 'The certificate has expired.',
  none: 'There’s no certificate to check.',
};

const tokenVerdicts = {
  'not checked': 'The certificate passed, so the token isn’t checked.',
  valid: 'The token is checked next, and it’s valid.',
  invalid: 'The token is checked next, and it isn’t valid.',
};

export function stops(facts: Facts): Stop[] {
  const { certificate, token, user } = facts;
  const sent = [certificate && 'a certificate', token !== 'none' && 'a token'].filter(Boolean);
  const identity: Stop = {
    name: 'Name',
    caption:
      certificate?.verdict === 'valid'
        ? 'The common name (CN) becomes your username, and the organization (O) a group.'
        : 'The API server gives the request a username and groups.',
    shows: user,
    seconds: 2,
  };
  return [
    {
      name: 'Sent',
      caption: `Your request arrives with ${sent.join(' and ') || 'no credentials'}.`,
      shows: [certificate, token === 'none'],
    },
    { name: 'Signature', caption: certificateVerdicts[certificate?.verdict ?? 'none'], seconds: 1.8 },
    ...(token === 'none' ? [] : [{ name: 'Token', caption: tokenVerdicts[token], shows: token }]),
    ...(user ? [identity] : []),
    { name: 'Answer', caption: nameCaption(facts), shows: user?.name, seconds: 1.6 },
  ];
}

function nameCaption({ certificate, token, user }: Facts): ComponentChildren {
  if (!user && certificate?.verdict === 'expired')
    return 'Your certificate has expired, so you get no name, and the request ends here.';
  if (!user && certificate && token === 'none')
    return 'The cluster’s CA didn’t sign your certificate, so you get no name.';
  if (!user) return 'No check passed, so you get no name, and the request ends here.';
  if (certificate?.verdict === 'valid')
    return (
      <>
        You’re <Name tone="kubectl">{user.name}</Name>, because your certificate says so and the CA signed it.
      </>
    );
  return token === 'valid'
    ? 'Your token is valid, so you’re the ServiceAccount that it names.'
    : 'Without credentials, you’re anonymous.';
}
