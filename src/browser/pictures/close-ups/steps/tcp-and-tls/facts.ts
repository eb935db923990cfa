/** Reads kubectl's TLS handshake from a trace: who answered, and whether kubectl accepted the certificate. */

import {
  pastValidity,
  serverAddresses,
  serverNames,
  validity,
} from '@one-pod/simulator/internal/wire/certificates/certificate-terms.ts';
import { rfc3339 } from '@one-pod/simulator/sim/time.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { builtPod, type Command, commandsWith, hostOf, subjectsOf } from '../client/commands.ts';
import { type ConnectionFailure, readConnectionFailure } from './connection-failure.ts';

/** kubectl's checks of a certificate, in order. It stops at the first one that fails. */
export const checks = ['dates', 'address', 'signature'] as const;
export type CertificateCheck = (typeof checks)[number];

export interface Facts {
  /** The address or name that the certificate has to list. */
  readonly host: string;
  readonly isListed: boolean;
  /** The date of the connection. `until` is the certificate's expiry date. */
  readonly today: string;
  readonly until: string;
  /**
   * Who answered. A forger has a certificate from another CA. A thief has the API server's certificate, and
   * both sides' private keys.
   */
  readonly peer: 'server' | 'forger' | 'thief';
  readonly isUnchecked: boolean;
  readonly failed: CertificateCheck | undefined;
  readonly deadEnd: ConnectionFailure | undefined;
  /** kubectl's message, if a check failed or there was no handshake. */
  readonly error: string | undefined;
  readonly hasPod: boolean;
  /** The HTTP status of the last response. */
  readonly status: number | undefined;
}

/** The names and addresses in the API server's certificate. A forged one lists the same ones. */
const certificateHosts: readonly string[] = [...serverNames, ...serverAddresses];

/** Counts the hosts that an x509 error lists: the addresses if kubectl called an address, or else the names. */
export const countHostsLike = (host: string): number =>
  (/^[\d.]+$/.test(host) ? serverAddresses : serverNames).length;

const dayOf = (time: string): string => time.slice(0, time.indexOf('T'));

const HANDSHAKE = ['connection.opened', 'handshake.failed'] as const;

const commandsOf = (run: Run): Command[] =>
  commandsWith(run, ...HANDSHAKE, 'command.finished').filter(
    ({ events }) => ofKind(events, ...HANDSHAKE).length > 0 || readConnectionFailure(events),
  );

export const subjects = (run: Run): string[] => subjectsOf(commandsOf(run));

export function read(run: Run, subject: string): Facts | undefined {
  const { line = '', events = [] } = commandsOf(run).find((each) => each.subject === subject) ?? {};
  const [handshake] = ofKind(events, ...HANDSHAKE);
  const first = handshake ?? events[0];
  if (!first) return undefined;
  const deadEnd = readConnectionFailure(events);
  const data: { proxy?: string; reason?: string } = handshake?.data ?? {};
  const { reason } = data;
  const host =
    /, not (\S+)$/.exec(reason ?? '')?.[1] ??
    /--tls-server-name[ =](\S+)/.exec(line)?.[1] ??
    hostOf(ofKind(events, 'kubeconfig.loaded')[0]?.data.server ?? '');
  return {
    host,
    isListed: certificateHosts.includes(host.toLowerCase()),
    today: dayOf(rfc3339(first.at)),
    until: dayOf((data.proxy === 'expired.crt' ? pastValidity : validity).notAfter),
    peer: data.proxy === undefined ? 'server' : data.proxy === 'impostor.crt' ? 'forger' : 'thief',
    isUnchecked: 'insecure' in data,
    failed: reason === undefined ? undefined : failedCheckOf(reason),
    deadEnd: deadEnd?.kind,
    error: reason ?? deadEnd?.error,
    hasPod: builtPod(events) !== undefined,
    status: ofKind(events, 'response.received').at(-1)?.data.status,
  };
}

function failedCheckOf(reason: string): CertificateCheck {
  if (reason.includes('expired')) return 'dates';
  return reason.includes('unknown authority') ? 'signature' : 'address';
}
