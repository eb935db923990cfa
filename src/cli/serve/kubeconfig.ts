/** The kubeconfig for a server, with the certificates inside. */
import { stringify } from 'yaml';
import type { KeyPair } from '../server/certificates.ts';

const NAME = 'one-pod';

const base64 = (pem: string): string => Buffer.from(pem).toString('base64');

export const kubeconfigText = (server: string, authority: KeyPair, client: KeyPair): string =>
  stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: NAME, cluster: { server, 'certificate-authority-data': base64(authority.cert) } }],
    users: [
      { name: NAME, user: { 'client-certificate-data': base64(client.cert), 'client-key-data': base64(client.key) } },
    ],
    contexts: [{ name: NAME, context: { cluster: NAME, user: NAME } }],
    'current-context': NAME,
  });
