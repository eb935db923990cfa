/** Finds the fields in a certificate's bytes, and formats their values. The names are those of RFC 5280. */
import { fromUtf8 } from '../../api/encoding/base64-text.ts';
import { contentOf, type DerValue, objectIdentifier, readDer, tags } from '../../api/encoding/der.ts';
import { hexadecimal } from '../../api/encoding/sha256.ts';
import { printAddress } from '../../api/ip-address.ts';
import { identifierNames, keyUsages } from './object-identifiers.ts';

export interface Extension {
  /** The extension's name, such as `subjectAltName`. */
  readonly name: string;
  readonly critical: boolean;
  readonly whole: DerValue;
  readonly value: DerValue;
}

export interface CertificateFields {
  /** What is signed: everything from `version` to `extensions`. */
  readonly tbsCertificate: DerValue;
  /** The X.509 version field, which a version 1 certificate doesn't have. */
  readonly version: DerValue | undefined;
  readonly serialNumber: DerValue;
  readonly signature: DerValue;
  readonly issuer: DerValue;
  readonly notBefore: DerValue;
  readonly notAfter: DerValue;
  readonly subject: DerValue;
  readonly subjectPublicKeyInfo: DerValue;
  readonly extensions: readonly Extension[];
  readonly signatureAlgorithm: DerValue;
  readonly signatureValue: DerValue;
}

const VERSION = 0xa0;
const EXTENSIONS = 0xa3;
const DNS_NAME = 0x82;
const IP_ADDRESS = 0x87;

/** Parses a DER certificate into its fields. Throws an Error if the bytes aren't a certificate. */
export function parseCertificateFields(bytes: Uint8Array): CertificateFields {
  const [tbsCertificate, signatureAlgorithm, signatureValue] = readDer(bytes).parts;
  const parts = tbsCertificate?.parts ?? [];
  const version = parts[0]?.tag === VERSION ? parts[0] : undefined;
  const [serialNumber, signature, issuer, validity, subject, subjectPublicKeyInfo, ...rest] = parts.slice(
    version ? 1 : 0,
  );
  const [notBefore, notAfter] = validity?.parts ?? [];
  if (
    !(tbsCertificate && signatureAlgorithm && signatureValue && serialNumber && signature && issuer) ||
    !(notBefore && notAfter && subject && subjectPublicKeyInfo)
  )
    throw new Error("This isn't a certificate.");
  const extensions = rest.find(({ tag }) => tag === EXTENSIONS)?.parts[0]?.parts ?? [];
  return {
    ...{ tbsCertificate, version, serialNumber, signature, issuer, notBefore, notAfter, subject },
    ...{ subjectPublicKeyInfo, signatureAlgorithm, signatureValue },
    extensions: extensions.map((each) => extensionOf(bytes, each)),
  };
}

function extensionOf(bytes: Uint8Array, whole: DerValue): Extension {
  const [id, ...rest] = whole.parts;
  const value = rest.at(-1);
  if (!id || !value) throw new Error('An extension of this certificate is incomplete.');
  return {
    name: identifier(bytes, id),
    critical: rest[0]?.tag === tags.boolean,
    whole,
    value: readDer(bytes, value.contentOffset, value.end),
  };
}

/** Returns the name of an OID or of an AlgorithmIdentifier's OID, or the dotted number if it's unknown. */
export function identifier(bytes: Uint8Array, value: DerValue): string {
  const number = objectIdentifier(contentOf(bytes, value.parts[0] ?? value));
  return identifierNames[number] ?? number;
}

/**
 * Formats a distinguished name, such as `CN=kubernetes-admin,O=system:masters`. RFC 2253 puts the last part
 * first.
 */
export function distinguishedName(bytes: Uint8Array, name: DerValue): string {
  const attribute = ({ parts: [type, value] }: DerValue): string =>
    type && value ? `${identifier(bytes, type)}=${textOf(bytes, value)}` : '';
  const parts = name.parts.map((part) => part.parts.map(attribute).join('+'));
  return parts.reverse().join(',');
}

/** Converts a DER time to RFC 3339 in UTC. A two-digit year means 1950 to 2049. */
export function timeOf(bytes: Uint8Array, value: DerValue): string {
  const digits = textOf(bytes, value);
  const century = value.tag !== tags.utcTime ? '' : digits < '50' ? '20' : '19';
  return `${century}${digits}`.replace(/^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)Z$/, '$1-$2-$3T$4:$5:$6Z');
}

/** Formats one entry of `subjectAltName`, such as `DNS:kubernetes` or `IP:10.96.0.1`. */
export function alternativeName(bytes: Uint8Array, name: DerValue): string {
  const content = contentOf(bytes, name);
  if (name.tag === DNS_NAME) return `DNS:${textOf(bytes, name)}`;
  if (name.tag !== IP_ADDRESS) return `another kind of name, ${content.length} bytes`;
  const value = BigInt(`0x${hexadecimal([...content])}`);
  return `IP:${printAddress({ family: content.length === 4 ? 4 : 6, value })}`;
}

/** Returns a short description of an extension's value. */
export function extensionText(bytes: Uint8Array, { name, value }: Extension): string {
  const content = contentOf(bytes, value);
  if (name === 'keyUsage') {
    const bits = [...content.subarray(1)].map((byte) => byte.toString(2).padStart(8, '0')).join('');
    return keyUsages.filter((_, index) => bits[index] === '1').join(', ');
  }
  if (name === 'extKeyUsage') return value.parts.map((purpose) => identifier(bytes, purpose)).join(', ');
  if (name === 'basicConstraints') return value.parts.length > 0 ? 'an authority' : 'no authority';
  if (name === 'comment') return textOf(bytes, value);
  if (name === 'subjectAltName') return `${value.parts.length} names`;
  return `${content.length} bytes`;
}

export const textOf = (bytes: Uint8Array, value: DerValue): string =>
  fromUtf8(String.fromCharCode(...contentOf(bytes, value)));
