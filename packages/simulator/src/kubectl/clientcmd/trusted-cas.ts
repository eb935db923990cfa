/**
 * Loads the certificate authorities (CAs) that kubectl trusts.
 * Source: k8s.io/client-go/transport, `rootCertPool`, and Go's crypto/x509, `loadSystemRoots`.
 */
import { hasCertificates, parseCaBundle } from '../../api/ca-bundle.ts';
import { CommandError } from '../errors/errors.ts';
import type { Files } from '../load-kubeconfig.ts';
import type { Session } from '../session.ts';

/** Throws a CommandError if a CA file has no certificate. An empty file is valid, and trusts no server. */
export function validateCaFile(text: string): void {
  const bundle = parseCaBundle(text);
  if (!text || hasCertificates(bundle)) return;
  let why = 'unable to parse bytes as PEM block';
  if (bundle.isDamaged) why = 'failed to parse certificate: x509: malformed certificate';
  else if (/^key *=|^-----BEGIN .*\n-----END [A-Z ]+-----\n?$/s.test(text))
    why = 'no valid certificate authority data seen';
  throw new CommandError(`unable to load root certificates: ${why}`);
}

/**
 * Returns the operating system's CAs, which kubectl trusts if it isn't given any. The default ones are public
 * CAs, which signed no simulated certificate, so only the two variables matter.
 */
export function readSystemCas({ environment: { env = {} } }: Session, files: Files): string {
  const { SSL_CERT_FILE: file = '', SSL_CERT_DIR: folders = '' } = env;
  const paths = [file, ...folders.split(':').flatMap((folder) => (folder ? files.list(folder) : []))];
  return paths.flatMap((path) => (files.has(path) ? [files.read(path)] : [])).join('\n');
}
