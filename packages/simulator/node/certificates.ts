/** A certificate authority (CA) for the servers, and the certificates that it signs. All keys are ECDSA P-256. */
import 'reflect-metadata';
import { createPrivateKey, KeyObject, X509Certificate } from 'node:crypto';
import { mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import { isIP } from 'node:net';
import { join } from 'node:path';
import * as x509 from '@peculiar/x509';
import { lossyFileText } from '../src/api/encoding/file-text.ts';

/** A problem with the user's certificate or key. Its `code` lets a command recognize it without this module. */
class CertificateError extends Error {
  readonly code = 'ERR_CERTIFICATE';
}

/** A certificate and its private key, as PEM. Node's TLS options use the same names. */
export interface KeyPair {
  readonly cert: string;
  readonly key: string;
}

export const LOOPBACK_NAMES: readonly string[] = ['localhost', '127.0.0.1', '::1'];

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const HOUR_MS = 3_600_000;
const YEAR_MS = 365 * 24 * HOUR_MS;

/** Creates a CA that's valid for ten years, like kubeadm's. */
export const createAuthority = (commonName = 'one-pod-ca'): Promise<KeyPair> =>
  issue([{ CN: [commonName] }], 10 * YEAR_MS, [
    new x509.BasicConstraintsExtension(true, 0, true),
    new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign | x509.KeyUsageFlags.digitalSignature, true),
  ]);

/**
 * Loads the CA from a folder's `ca.crt` and `ca.key`, or creates and saves one. That way, clients still trust
 * a restarted server.
 */
export async function loadOrCreateAuthority(folder: string, commonName?: string): Promise<KeyPair> {
  const [certFile, keyFile] = [join(folder, 'ca.crt'), join(folder, 'ca.key')];
  try {
    return await readKeyPair(certFile, keyFile);
  } catch (error) {
    const { code, path } = error as NodeJS.ErrnoException;
    if (code !== 'ENOENT' || path !== certFile) throw error;
  }
  const authority = await createAuthority(commonName);
  await mkdir(folder, { recursive: true, mode: 0o700 });
  // Write the certificate last and atomically, so a kill can't leave half a CA behind.
  await writeFile(keyFile, authority.key, { mode: 0o600, flush: true });
  await writeFile(`${certFile}.new`, authority.cert, { flush: true });
  await rename(`${certFile}.new`, certFile);
  return authority;
}

/** Reads a certificate and its key, and checks that they belong together. */
export async function readKeyPair(certFile: string, keyFile: string): Promise<KeyPair> {
  const cert = lossyFileText(await readFile(certFile));
  const key = lossyFileText(await readFile(keyFile));
  try {
    if (new X509Certificate(cert).checkPrivateKey(createPrivateKey(key))) return { cert, key };
  } catch (cause) {
    throw new CertificateError(`${certFile} and ${keyFile} must be a certificate and its key, as PEM.`, {
      cause,
    });
  }
  throw new CertificateError(`The key in ${keyFile} doesn't belong to the certificate in ${certFile}.`);
}

/** Issues a server certificate for these DNS names and IP addresses. It's valid for a year. */
export function issueServerCertificate(authority: KeyPair, hosts: readonly string[]): Promise<KeyPair> {
  const names = [...new Set(hosts)].map((value) => ({ type: isIP(value) ? 'ip' : 'dns', value }) as const);
  const extensions = [
    ...usageExtensions(x509.ExtendedKeyUsage.serverAuth),
    new x509.SubjectAlternativeNameExtension(names),
  ];
  return issue([{ CN: ['one-pod'] }], YEAR_MS, extensions, authority);
}

/** Issues a client certificate with a user's name and groups. It's valid for a year. */
export function issueClientCertificate(
  authority: KeyPair,
  user: string,
  groups: readonly string[] = [],
): Promise<KeyPair> {
  const subject = [...groups.map((group) => ({ O: [group] })), { CN: [user] }];
  return issue(subject, YEAR_MS, usageExtensions(x509.ExtendedKeyUsage.clientAuth), authority);
}

/** Returns a copy of a certificate, signed by `authority`. The input and the result are PEM. */
export async function reissueCertificate(authority: KeyPair, pem: string): Promise<string> {
  const { subjectName, notBefore, notAfter, publicKey, extensions } = new x509.X509Certificate(pem);
  const certificate = await x509.X509CertificateGenerator.create({
    subject: subjectName,
    issuer: new x509.X509Certificate(authority.cert).subjectName,
    notBefore,
    notAfter,
    publicKey,
    signingKey: await signingKeyOf(authority),
    signingAlgorithm: ALGORITHM,
    extensions: extensions.filter((each) => !(each instanceof x509.AuthorityKeyIdentifierExtension)),
  });
  return `${certificate.toString('pem')}\n`;
}

const usageExtensions = (purpose: x509.ExtendedKeyUsage): x509.Extension[] => [
  new x509.BasicConstraintsExtension(false, undefined, true),
  new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
  new x509.ExtendedKeyUsageExtension([purpose]),
];

/** Generates a key and a certificate, which is signed by `authority` or else self-signed. */
async function issue(
  subject: x509.JsonName,
  lifetimeMs: number,
  extensions: readonly x509.Extension[],
  authority?: KeyPair,
): Promise<KeyPair> {
  const { publicKey, privateKey } = await crypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']);
  const issuer = authority && new x509.X509Certificate(authority.cert);
  const certificate = await x509.X509CertificateGenerator.create({
    subject,
    issuer: issuer?.subjectName ?? subject,
    // A client's clock may be a little behind.
    notBefore: new Date(Date.now() - HOUR_MS),
    notAfter: new Date(Date.now() + lifetimeMs),
    publicKey,
    signingKey: authority ? await signingKeyOf(authority) : privateKey,
    signingAlgorithm: ALGORITHM,
    extensions: [
      ...extensions,
      await x509.SubjectKeyIdentifierExtension.create(publicKey),
      await x509.AuthorityKeyIdentifierExtension.create(issuer?.publicKey ?? publicKey),
    ],
  });
  const key = KeyObject.from(privateKey).export({ type: 'pkcs8', format: 'pem' });
  return { cert: `${certificate.toString('pem')}\n`, key: String(key) };
}

function signingKeyOf(authority: KeyPair): Promise<CryptoKey> {
  const key = createPrivateKey(authority.key);
  if (key.asymmetricKeyDetails?.namedCurve !== 'prime256v1')
    throw new CertificateError(
      "The CA's key must be an ECDSA P-256 key. Choose an empty folder to get a new CA.",
    );
  return crypto.subtle.importKey('pkcs8', key.export({ type: 'pkcs8', format: 'der' }), ALGORITHM, false, [
    'sign',
  ]);
}
