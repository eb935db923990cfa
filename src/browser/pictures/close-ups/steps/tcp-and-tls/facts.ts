/** What the trace says about step 3: who answered a command, and what kubectl made of the certificate. */
import { ofKind, type Run } from '../../../../../programs/questions/run.ts';
import { builtPod, type Command, commandsWith, hostOf, subjectsOf } from '../client/commands.ts';

/** In the order in which kubectl checks them. It stops at the first one that fails. */
export const checks = ['dates', 'address', 'signature'] as const;
export type Check = (typeof checks)[number];

export interface Facts {
  /** The address or name that the certificate has to list. */
  readonly host: string;
  /** A forger has a certificate from another CA. A thief has the API server's, and both sides' private keys. */
  readonly peer: 'server' | 'forger' | 'thief';
  readonly isUnchecked: boolean;
  readonly failed: Check | undefined;
  /** kubectl's message, if a check failed. */
  readonly error: string | undefined;
  readonly hasPod: boolean;
  /** The API server's answer to the last request. */
  readonly status: number | undefined;
}

const commandsOf = (run: Run): Command[] => commandsWith(run, 'connection.opened', 'handshake.failed');

export const subjects = (run: Run): string[] => subjectsOf(commandsOf(run));

export function read(run: Run, subject: string): Facts | undefined {
  const events = commandsOf(run).find((each) => each.subject === subject)?.events ?? [];
  const [handshake] = ofKind(events, 'connection.opened', 'handshake.failed');
  if (!handshake) return undefined;
  const { data } = handshake;
  const reason = 'reason' in data ? data.reason : undefined;
  return {
    host:
      /, not (\S+)$/.exec(reason ?? '')?.[1] ??
      hostOf(ofKind(events, 'kubeconfig.loaded')[0]?.data.server ?? ''),
    peer: data.proxy === undefined ? 'server' : data.proxy === 'impostor.crt' ? 'forger' : 'thief',
    isUnchecked: 'insecure' in data,
    failed: reason === undefined ? undefined : checkBehind(reason),
    error: reason
      ?.replace(/valid for .*, not/, 'valid for …, not')
      .replace(/: current time.*| \(possibly.*/, ''),
    hasPod: builtPod(events) !== undefined,
    status: ofKind(events, 'response.received').at(-1)?.data.status,
  };
}

function checkBehind(reason: string): Check {
  if (reason.includes('expired')) return 'dates';
  return reason.includes('unknown authority') ? 'signature' : 'address';
}
