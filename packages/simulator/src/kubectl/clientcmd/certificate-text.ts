/**
 * Parses the simulator's plain-text client certificates. They consist of the lines `subject=`, `issuer=` and
 * `notAfter=`, as `openssl x509` prints them, but with the time in RFC 3339. They aren't signed, so anyone
 * can write one.
 */
import type { ClientCertificate } from '../../api/client/client.ts';
import { CommandError } from '../errors/errors.ts';

/** Parses a plain-text certificate. Throws a CommandError if its subject has no common name. */
export function parseCertificate(text: string): ClientCertificate {
  const line = (name: string): string => new RegExp(`^${name} *= *(.+)$`, 'm').exec(text)?.[1]?.trim() ?? '';
  const [commonName] = attributes(line('subject'), 'CN');
  if (!commonName) {
    throw new CommandError(
      'the client certificate has no subject: in this cluster a certificate is a text such as "subject=O=dev, CN=jane"',
    );
  }
  const [issuer] = attributes(line('issuer'), 'CN');
  const notAfter = line('notAfter');
  return {
    commonName,
    organizations: attributes(line('subject'), 'O'),
    ...(issuer && { issuer }),
    ...(notAfter && { notAfter }),
  };
}

/** The values of one key in a distinguished name, such as `O=dev, CN=jane`. */
const attributes = (name: string, key: string): string[] =>
  name
    .split(',')
    .map((part) => part.split('=').map((word) => word.trim()))
    .flatMap(([found, value]) => (found === key && value ? [value] : []));

const isPem = (text: string): boolean => text.includes('-----BEGIN CERTIFICATE-----');

/** Returns the common name (CN) from a certificate's `subject=` line. */
const subjectOf = (text: string): string | undefined =>
  attributes(/^subject *=(.+)$/m.exec(text)?.[1] ?? '', 'CN')[0];

/**
 * Returns Go's TLS error if the certificate and key aren't a valid pair. A simulated key matches any
 * certificate, unless it names its owner, as in `key=CN=jane`.
 */
export function keyPairError(certificate: string, key: string): string | undefined {
  const subject = subjectOf(certificate);
  if (!subject && /^key *=/.test(certificate))
    return 'tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched';
  if (!subject && !isPem(certificate)) return 'tls: failed to find any PEM data in certificate input';
  if (/^subject *=/.test(key))
    return 'tls: found a certificate rather than a key in the PEM for the private key';
  const [owner = subject] = attributes(/^key *=(.+)$/m.exec(key)?.[1] ?? '', 'CN');
  return owner === subject ? undefined : 'tls: private key does not match public key';
}
