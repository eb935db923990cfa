/**
 * Authenticates a request by the client certificate of its connection.
 * Source: k8s.io/apiserver/pkg/authentication/request/x509.
 */

import type { ClientCertificate } from '../../api/client/client.ts';
import { hexadecimal, sha256 } from '../../api/encoding/sha256.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import type { UserInfo } from '../../plugin-api/authorization/user-info.ts';
import { type Micros, rfc3339 } from '../../sim/time.ts';
import type { Authenticator } from './authenticator.ts';

/** The common name that kubeadm gives to the cluster's certificate authority. */
const CLIENT_CA = 'kubernetes';

const users = new WeakMap<ClientCertificate, UserInfo>();

export function certificateError(
  { issuer = CLIENT_CA, notAfter }: ClientCertificate,
  now: Micros,
): 'unknown authority' | 'expired' | undefined {
  if (issuer !== CLIENT_CA) return 'unknown authority';
  return notAfter && rfc3339(now) > notAfter ? 'expired' : undefined;
}

export const x509: Authenticator = (_request, { certificate }, { sim }) => {
  if (!certificate) return undefined;
  if (certificateError(certificate, sim.now)) return 'invalid';
  let user = users.get(certificate);
  if (!user) {
    let credentialId: readonly string[] | undefined;
    user = {
      name: certificate.commonName,
      groups: certificate.organizations,
      extra: {
        // A getter, because this hash is rarely needed.
        get 'authentication.kubernetes.io/credential-id'() {
          return (credentialId ??= [`X509SHA256=${fingerprint(certificate)}`]);
        },
      },
    };
    users.set(certificate, user);
  }
  return user;
};

/** A certificate's fingerprint. The simulation hashes only the subject instead of the whole certificate. */
const fingerprint = ({ commonName, organizations }: ClientCertificate): string =>
  hexadecimal(
    sha256(utf8([...organizations.map((organization) => `O=${organization}`), `CN=${commonName}`].join())),
  );
