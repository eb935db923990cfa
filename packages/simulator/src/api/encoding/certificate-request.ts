/**
 * Parses a certificate request (PKCS #10, RFC 2986), and checks whether a kubelet may make it. The signature isn't checked.
 * Source: pkg/apis/certificates/helpers.go, 1.36.4.
 */
import { fromBase64, fromUtf8 } from './base64-text.ts';
import { contentOf, type DerValue, objectIdentifier, readDer } from './der.ts';

export interface CertificateRequest {
  /** The subject's attributes, such as its common name, by their object identifiers. */
  readonly subject: ReadonlyMap<string, readonly string[]>;
  /** The public key and its algorithm, encoded as DER. */
  readonly publicKey: readonly number[];
  /** The subject alternative names, such as a server's addresses. Each is encoded as DER. */
  readonly alternativeNames: readonly (readonly number[])[];
}

export const attributes = { commonName: '2.5.4.3', organization: '2.5.4.10' } as const;
export const SUBJECT_ALT_NAME = '2.5.29.17';
const EXTENSION_REQUEST = '1.2.840.113549.1.9.14';

/** Parses a base64-encoded PEM request. Throws an Error if it's truncated or isn't a request. */
export function parseRequest(request: string): CertificateRequest {
  const [, body = ''] = /-----BEGIN CERTIFICATE REQUEST-----([^-]+)/.exec(fromBase64(request)) ?? [];
  const bytes = Uint8Array.from(fromBase64(body.replace(/\s/g, '')), (byte) => byte.charCodeAt(0));
  const [, subject, publicKey, more] = readDer(bytes).parts[0]?.parts ?? [];
  if (!subject || !publicKey) throw new Error("This isn't a request for a certificate.");
  const idOf = (value: DerValue | undefined): string =>
    value ? objectIdentifier(contentOf(bytes, value)) : '';
  const partOf = (values: readonly DerValue[] = [], id: string): DerValue | undefined =>
    values.find(({ parts }) => idOf(parts[0]) === id)?.parts.at(-1);
  const values = new Map<string, string[]>();
  for (const { parts } of subject.parts.flatMap((set) => set.parts)) {
    const [type, value] = parts;
    const text = value ? fromUtf8(String.fromCharCode(...contentOf(bytes, value))) : '';
    values.set(idOf(type), [...(values.get(idOf(type)) ?? []), text]);
  }
  const extensions = partOf(more?.parts, EXTENSION_REQUEST)?.parts[0]?.parts;
  const names = partOf(extensions, SUBJECT_ALT_NAME);
  return {
    subject: values,
    publicKey: [...bytes.subarray(publicKey.offset, publicKey.end)],
    alternativeNames: names
      ? readDer(bytes, names.contentOffset).parts.map(({ offset, end }) => [...bytes.subarray(offset, end)])
      : [],
  };
}

/** The kinds of subject alternative names, by their DER tags. */
const nameKinds: Readonly<Record<number, string>> = { 129: 'Email', 130: 'DNS', 134: 'URI', 135: 'IP' };

/**
 * Returns the reason why a kubelet can't have this certificate, or undefined if it can. The usage `server auth` marks a
 * certificate for the kubelet's own server.
 */
export function kubeletError(
  { subject, alternativeNames }: CertificateRequest,
  usages: readonly string[],
  purpose: 'client auth' | 'server auth',
): string | undefined {
  const organizations = subject.get(attributes.organization) ?? [];
  if (organizations.join() !== 'system:nodes') return 'subject organization is not system:nodes';
  const kinds = ['DNS', 'Email', 'IP', 'URI'].filter((kind) =>
    alternativeNames.some(([tag = 0]) => nameKinds[tag] === kind),
  );
  const isServer = purpose === 'server auth';
  if (isServer && !kinds.includes('DNS') && !kinds.includes('IP'))
    return 'DNS or IP subjectAltName is required';
  const wrong = kinds.find((kind) => !isServer || kind === 'Email' || kind === 'URI');
  if (wrong) return `${wrong} subjectAltNames are not allowed`;
  const isNode = subject.get(attributes.commonName)?.at(-1)?.startsWith('system:node:');
  if (!isNode) return 'subject common name does not begin with system:node:';
  const required = ['digital signature', 'key encipherment', purpose].sort();
  const requested = new Set([...usages, 'key encipherment']);
  return [...requested].sort().join() === required.join()
    ? undefined
    : `usages did not match [${required.join(' ')}]`;
}
