/** Writes the kubeconfig for `one-pod serve`, with embedded certificates. */
import { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { parseDocument, stringify } from 'yaml';
import { base64 } from '../../engine/api/encoding/base64.ts';
import type { KeyPair } from '../server/certificates.ts';
import { UserError } from '../user-error.ts';

const NAME = 'one-pod';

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

/**
 * Writes a kubeconfig that only its owner can read. Throws a UserError rather than replace a file that
 * one-pod didn't write.
 */
export function writeKubeconfig(path: string, text: string): void {
  if (existsSync(path) && !(statSync(path).isFile() && isReplaceable(readFileSync(path, 'utf8'))))
    throw new UserError(
      `${path} already exists and isn't only for one-pod. Choose another file with --kubeconfig.`,
    );
  mkdirSync(dirname(path), { recursive: true });
  const tempPath = `${path}.${process.pid}`;
  writeFileSync(tempPath, text, { mode: 0o600 });
  renameSync(tempPath, path);
}

function isReplaceable(text: string): boolean {
  const config = parseDocument(text);
  return (
    text.trim() === '' || (config.getIn(['clusters', 0, 'name']) === NAME && !config.hasIn(['clusters', 1]))
  );
}
