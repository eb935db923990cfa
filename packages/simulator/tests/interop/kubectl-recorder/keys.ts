/** Creates the client and server certificates that the kubectl recordings use. */
import { mock } from 'node:test';
import {
  createAuthority,
  issueClientCertificate,
  issueServerCertificate,
  type KeyPair,
  loadOrCreateAuthority,
} from '../../../node/certificates.ts';

export interface Keys {
  /** The files in `~/.kube/pki`, by name. */
  readonly clients: Readonly<Record<string, KeyPair>> & { readonly ca: KeyPair; readonly admin: KeyPair };
  /** The server certificates, keyed by port. */
  readonly servers: Readonly<Record<string, KeyPair>>;
}

/** Calls `issue` with the clock set back, to get a certificate that expired on January 1, 2021. */
async function issueExpired(issue: () => Promise<KeyPair>): Promise<KeyPair> {
  mock.timers.enable({ apis: ['Date'], now: new Date('2020-01-02T00:00:00Z') });
  return issue().finally(() => mock.timers.reset());
}

/** Issues all certificates. `folder` has the API server's CA, which is created if it's missing. */
export async function createKeys(folder: string): Promise<Keys> {
  const [ca, other] = [await loadOrCreateAuthority(folder), await createAuthority('other-ca')];
  const admin = (authority: KeyPair) =>
    issueClientCertificate(authority, 'kubernetes-admin', ['system:masters']);
  const server = () => issueServerCertificate(ca, ['127.0.0.1']);
  return {
    clients: {
      ca,
      'other-ca': other,
      admin: await admin(ca),
      jane: await issueClientCertificate(ca, 'jane', ['dev']),
      'old-admin': await issueExpired(() => admin(ca)),
      stranger: await admin(other),
    },
    servers: {
      6443: await server(),
      8443: await server(),
      8444: await issueExpired(server),
      8445: await issueServerCertificate(ca, ['10.96.0.1', '172.18.0.2', 'kubernetes']),
    },
  };
}
