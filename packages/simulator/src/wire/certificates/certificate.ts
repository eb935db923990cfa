/**
 * An X.509 certificate (RFC 5280), parsed from its bytes. It's verified the way kubectl does it, with the same error
 * messages. Source: Go's crypto/x509.
 */
import { contentOf, type DerValue, readDer } from '../../api/encoding/der.ts';
import { parseAddress, printAddress } from '../../api/ip-address.ts';
import type { Displayable, View } from '../../display/display.ts';
import { micros, rfc3339 } from '../../sim/time.ts';
import { byteRows } from '../capture/fields.ts';
import {
  alternativeName,
  type CertificateFields,
  distinguishedName,
  identifier,
  parseCertificateFields,
  timeOf,
} from './certificate-fields.ts';
import { labeledCertificate } from './certificate-rows.ts';
import { isSignedWith, type RsaPublicKey } from './rsa.ts';

/** A client that verifies a server's certificate. */
export interface Verifier {
  /** The name or address that the client connected to: the kubeconfig's `server`, without the port. */
  readonly host: string;
  /** The only authority that the client trusts: the kubeconfig's `certificate-authority`. */
  readonly authority: Certificate;
  /** The client's time, in RFC 3339. The default is the time at which every simulation starts. */
  readonly time?: string;
}

export class Certificate implements Displayable {
  /** The certificate in DER encoding. */
  readonly bytes: Uint8Array;
  /** Who the certificate identifies, such as `CN=kubernetes-admin,O=system:masters`. */
  readonly subject: string;
  readonly issuer: string;
  /** The start of the validity period, in RFC 3339 and UTC. */
  readonly notBefore: string;
  readonly notAfter: string;
  /** The subject alternative names, such as `DNS:kubernetes` and `IP:10.96.0.1`. */
  readonly names: readonly string[];
  readonly #fields: CertificateFields;

  /** Throws an Error if the bytes aren't a complete certificate. */
  constructor(bytes: Uint8Array) {
    const fields = parseCertificateFields(bytes);
    this.#fields = fields;
    this.bytes = bytes;
    this.subject = distinguishedName(bytes, fields.subject);
    this.issuer = distinguishedName(bytes, fields.issuer);
    this.notBefore = timeOf(bytes, fields.notBefore);
    this.notAfter = timeOf(bytes, fields.notAfter);
    const names = fields.extensions.find(({ name }) => name === 'subjectAltName')?.value.parts ?? [];
    this.names = names.map((name) => alternativeName(bytes, name));
  }

  /** Returns Go's error message if the client would reject this server certificate, or else undefined. */
  refusal({ host, authority, time = rfc3339(micros(0)) }: Verifier): string | undefined {
    if (time < this.notBefore) return `${EXPIRED}: current time ${time} is before ${this.notBefore}`;
    if (time > this.notAfter) return `${EXPIRED}: current time ${time} is after ${this.notAfter}`;
    if (!this.names.some((name) => matchesHost(name, host))) return hostnameError(host, this.names);
    if (this.issuer !== authority.subject) return UNKNOWN_AUTHORITY;
    if (!this.isSignedBy(authority)) return `${UNKNOWN_AUTHORITY} ${signatureHint(authority)}`;
    if (!this.#isForServers) return 'x509: certificate specifies an incompatible key usage';
    return undefined;
  }

  /** Whether the authority signed this certificate. Throws an Error unless the signature uses RSA with SHA-256. */
  isSignedBy(authority: Certificate): boolean {
    const { signatureAlgorithm, tbsCertificate, signatureValue } = this.#fields;
    const algorithm = identifier(this.bytes, signatureAlgorithm);
    if (algorithm !== 'sha256WithRSAEncryption')
      throw new Error(`Signatures of type ${algorithm} can't be checked here, only sha256WithRSAEncryption.`);
    const signed = this.bytes.subarray(tbsCertificate.offset, tbsCertificate.end);
    const key = authority.#publicKey;
    return key !== undefined && isSignedWith(key, signed, bitsOf(this.bytes, signatureValue));
  }

  /**
   * Whether the certificate may authenticate a server. One without `extKeyUsage` can be used for anything.
   */
  get #isForServers(): boolean {
    const purposes = this.#fields.extensions.find(({ name }) => name === 'extKeyUsage')?.value.parts;
    return purposes?.some((purpose) => identifier(this.bytes, purpose) === 'serverAuth') ?? true;
  }

  /** The certificate's public key, or undefined if it isn't an RSA key. */
  get #publicKey(): RsaPublicKey | undefined {
    const [algorithm, key] = this.#fields.subjectPublicKeyInfo.parts;
    if (!algorithm || !key || identifier(this.bytes, algorithm) !== 'rsaEncryption') return undefined;
    const bits = bitsOf(this.bytes, key);
    const [modulus, exponent] = readDer(bits).parts.map((number) => contentOf(bits, number));
    if (!modulus || !exponent) throw new Error(`The key of ${this.subject} is incomplete.`);
    return { modulus, exponent };
  }

  view(): View {
    return {
      kind: 'bytes',
      title: `${this.subject}: ${this.bytes.length} bytes`,
      rows: byteRows(labeledCertificate(this.bytes)),
      caption: `Signed by ${this.issuer}; good until ${this.notAfter}.`,
    };
  }
}

const EXPIRED = 'x509: certificate has expired or is not yet valid';
export const UNKNOWN_AUTHORITY = 'x509: certificate signed by unknown authority';

const signatureHint = ({ subject }: Certificate): string =>
  `(possibly because of "crypto/rsa: verification error" while trying to verify candidate authority certificate "${/CN=([^,+]*)/.exec(subject)?.[1] ?? subject}")`;

const isAddress = (host: string): boolean => /^[\d.]+$|:/.test(host);

/**
 * Whether an alternative name matches the host. An IP address only matches `IP:` entries. `*` matches a DNS
 * name's first label.
 */
function matchesHost(name: string, host: string): boolean {
  if (isAddress(host)) return name === `IP:${printAddress(parseAddress(host))}`;
  const parts = host.toLowerCase().replace(/\.$/, '').split('.');
  const pattern = name.replace(/^DNS:/, '').toLowerCase().split('.');
  return (
    name.startsWith('DNS:') &&
    pattern.length === parts.length &&
    pattern.every((part, index) => part === parts[index] || (index === 0 && part === '*'))
  );
}

function hostnameError(host: string, names: readonly string[]): string {
  const prefix = isAddress(host) ? 'IP:' : 'DNS:';
  const alike = names.filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length));
  if (alike.length > 0) return `x509: certificate is valid for ${alike.join(', ')}, not ${host}`;
  return isAddress(host)
    ? `x509: cannot validate certificate for ${host} because it doesn't contain any IP SANs`
    : `x509: certificate is not valid for any names, but wanted to match ${host}`;
}

/** A bit string without the byte in front that counts its unused bits. */
const bitsOf = (bytes: Uint8Array, value: DerValue): Uint8Array => contentOf(bytes, value).subarray(1);
