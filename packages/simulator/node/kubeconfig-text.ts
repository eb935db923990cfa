/** Formats a kubeconfig with embedded certificates, for a server with one user. */
import { stringify } from 'yaml';
import { base64 } from '../src/api/encoding/base64.ts';
import type { KeyPair } from './certificates.ts';

/** The name of the kubeconfig's cluster, user and context. */
export const NAME = 'one-pod';

export const kubeconfigText = (server: string, authority: KeyPair, client: KeyPair): string =>
  stringify(
    {
      apiVersion: 'v1',
      kind: 'Config',
      clusters: [{ name: NAME, cluster: { server, 'certificate-authority-data': base64(authority.cert) } }],
      users: [
        {
          name: NAME,
          user: { 'client-certificate-data': base64(client.cert), 'client-key-data': base64(client.key) },
        },
      ],
      contexts: [{ name: NAME, context: { cluster: NAME, user: NAME } }],
      'current-context': NAME,
    },
    { version: '1.1' },
  );
