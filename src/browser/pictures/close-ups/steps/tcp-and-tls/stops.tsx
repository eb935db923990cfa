/** Step 3's stops: kubectl receives a TLS certificate, runs each check on it, and sends its request. */
import type { Stop } from '../../close-up.ts';
import type { ConnectionFailure } from './connection-failure.ts';
import { type CertificateCheck, checks, type Facts } from './facts.ts';

export const stopNames: Readonly<Record<CertificateCheck, string>> = {
  dates: 'Dates',
  address: 'Address',
  signature: 'Signer',
};

const passed: Readonly<Record<CertificateCheck, string>> = {
  dates: 'The certificate hasn’t expired.',
  address: 'It lists the address that kubectl wants.',
  signature: 'Your cluster’s certificate authority (CA) signed it.',
};

const flaws: Readonly<Record<CertificateCheck, string>> = {
  dates: 'The certificate has expired',
  address: 'The certificate is for other addresses',
  signature: 'Your CA didn’t sign the certificate',
};

const deadEnds: Readonly<Record<ConnectionFailure, string>> = {
  'plain HTTP': 'Without https://, kubectl skips the handshake. The API server only accepts TLS.',
  refused: 'Nothing listens on that port, so there’s no connection, and no certificate to check.',
  'unknown name': 'kubectl finds no address for that name, so it can’t connect.',
  'no answer': 'No machine answers at that address, so there’s no certificate to check.',
};

export function stops({ peer, failed, deadEnd, isUnchecked, hasPod, status }: Facts): Stop[] {
  if (deadEnd)
    return [
      { name: 'Call', caption: 'kubectl tries to connect to the server.', shows: deadEnd },
      { name: 'Error', caption: deadEnds[deadEnd], seconds: 1.8 },
    ];
  const cargo = hasPod ? 'Pod' : 'request';
  const answer = isUnchecked
    ? 'It’s the real API server, but kubectl didn’t make sure.'
    : 'It’s your API server. The handshake is done, and the connection is encrypted.';
  const last = checks.indexOf(failed ?? 'signature');
  const checked = checks.map((check, index) => ({
    name: stopNames[check],
    caption: check === failed ? `${flaws[check]}, so kubectl hangs up.` : passed[check],
    shows: check === failed,
    isMissed: index > last,
    seconds: check === 'signature' || check === failed ? 1.6 : 0.8,
  }));
  const relay: Stop = {
    name: 'Relay',
    caption:
      status === undefined
        ? 'kubectl has reached an impostor, and no answer comes back.'
        : peer === 'thief'
          ? `The impostor passes your ${cargo} on, and signs as you.`
          : `kubectl skipped its checks, so an impostor has read your ${cargo}.`,
    shows: status,
    seconds: 1.4,
  };
  return [
    { name: 'Call', caption: 'kubectl connects, but it doesn’t know yet who has answered.', shows: peer },
    {
      name: 'Certificate',
      caption: 'The other side sends its certificate, with proof that it has the matching key.',
      seconds: 1.8,
    },
    ...(isUnchecked ? [{ name: 'Skip', caption: 'kubectl accepts it without any checks.' }] : checked),
    {
      name: 'Send',
      caption: peer === 'server' ? answer : `The impostor decrypts and reads your ${cargo}.`,
      isMissed: failed !== undefined,
      seconds: 1.8,
    },
    ...(peer === 'server' || failed ? [] : [relay]),
  ];
}
