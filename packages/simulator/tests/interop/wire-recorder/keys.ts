/** Creates RSA certificates with the same names and sizes as in the recorded cluster. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { issueClientCertificate, loadOrCreateAuthority } from '../../../node/certificates.ts';
import { apiServerCertificate } from '../../../src/kubectl/rest/local-machine.ts';

const users = { admin: ['kubernetes-admin', 'system:masters'], jane: ['jane', 'dev'] } as const;

/**
 * Writes the certificates and keys to `folder/pki`, and returns that path. `folder` has the API server's CA.
 */
export async function createKeys(folder: string): Promise<string> {
  const cwd = join(folder, 'pki');
  mkdirSync(cwd);
  const openssl = (line: string) => execFileSync('openssl', line.split(' '), { cwd, stdio: 'pipe' });
  const request = (name: string) => `req -newkey rsa:2048 -nodes -keyout ${name}.key`;
  const issue = (name: string, subject: string, extensions: string, ca = 'ca') => {
    writeFileSync(
      join(cwd, 'extensions'),
      `keyUsage=critical,digitalSignature,keyEncipherment\n${extensions}`,
    );
    openssl(`${request(name)} -out request -subj ${subject}`);
    openssl(
      `x509 -req -in request -CA ${ca}.crt -CAkey ${ca}.key -days 3650 -extfile extensions -out ${name}.crt`,
    );
  };
  openssl(`${request('ca')} -x509 -out ca.crt -subj /CN=kubernetes`);
  openssl(`${request('other-ca')} -x509 -out other-ca.crt -subj /CN=other-ca`);
  const names = apiServerCertificate.names.map((name) => `${/^\d/.test(name) ? 'IP' : 'DNS'}:${name}`);
  issue('apiserver', '/CN=kube-apiserver', `extendedKeyUsage=serverAuth\nsubjectAltName=${names}`);
  issue('stranger', '/O=system:masters/CN=kubernetes-admin', 'extendedKeyUsage=clientAuth', 'other-ca');
  for (const [name, [user, group]] of Object.entries(users)) {
    issue(name, `/O=${group}/CN=${user}`, 'extendedKeyUsage=clientAuth');
    const { cert, key } = await issueClientCertificate(await loadOrCreateAuthority(folder), user, [group]);
    writeFileSync(join(cwd, `upstream-${name}.crt`), cert);
    writeFileSync(join(cwd, `upstream-${name}.key`), key);
  }
  return cwd;
}
