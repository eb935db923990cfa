/**
 * Issues X.509 certificates (RFC 5280) as the cluster's CA does. This code doesn't have the CA's key, so the
 * signature is random bytes of the right length. Source: pkg/controller/certificates/authority, 1.36.4.
 */
import { base64OfBytes } from '../../api/encoding/base64.ts';
import {
  attributes,
  type CertificateRequest,
  SUBJECT_ALT_NAME,
} from '../../api/encoding/certificate-request.ts';
import { tags } from '../../api/encoding/der.ts';
import {
  AUTHORITY_KEY_ID,
  type Bytes,
  der,
  encodeExtension,
  encodeName,
  encodeTime,
  objectIdentifier,
} from '../../api/encoding/der-writer.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { micros, rfc3339, seconds } from '../../sim/time.ts';

const YEAR = seconds(365 * 24 * 3600);
/** Certificates are backdated by this much, because clocks may differ. */
const BACKDATE = seconds(5 * 60);
/** A lifetime below this counts from now. A longer one counts from the backdated start. */
const SHORT = seconds(8 * 3600);

const SERIAL_BYTES = 16;
const SIGNATURE_BYTES = 256;
const NULL = 0x05;
const [VERSION, EXTENSIONS, KEY_IDENTIFIER] = [0xa0, 0xa3, 0x80];

const SHA256_WITH_RSA = '1.2.840.113549.1.1.11';
const OID_KEY_USAGE = '2.5.29.15';
const OID_EXTENDED_KEY_USAGE = '2.5.29.37';
const OID_BASIC_CONSTRAINTS = '2.5.29.19';
const OID_AUTHORITY_KEY_ID = '2.5.29.35';
/**
 * The OIDs of a subject's attributes, in the order that they're written: C, O, OU, L, ST, street, postal
 * code, CN and serial number.
 */
const subjectOrder = [
  ...['2.5.4.6', attributes.organization, '2.5.4.11', '2.5.4.7', '2.5.4.8', '2.5.4.9', '2.5.4.17'],
  ...[attributes.commonName, '2.5.4.5'],
];

/** The bit of each usage in `keyUsage`. */
const keyUsages: Readonly<Record<string, number>> = {
  signing: 0,
  'digital signature': 0,
  'content commitment': 1,
  'key encipherment': 2,
  'data encipherment': 3,
  'key agreement': 4,
  'cert sign': 5,
  'crl sign': 6,
};
const purposes: Readonly<Record<string, string>> = {
  'server auth': '1.3.6.1.5.5.7.3.1',
  'client auth': '1.3.6.1.5.5.7.3.2',
};

/** Returns a certificate as PEM. Like OpenSSL, it puts a summary in front, which this cluster's kubectl reads. */
export function issueCertificate(
  sim: Simulation,
  request: CertificateRequest,
  usages: readonly string[],
  expirationSeconds: number | undefined,
): string {
  const ttl = Math.min(YEAR, Math.max(2 * BACKDATE, seconds(expirationSeconds ?? Infinity)));
  const notBefore = micros(sim.now - BACKDATE);
  const notAfter = micros((ttl < SHORT ? sim.now : notBefore) + ttl);
  const random = sim.random('certificate-authority');
  const algorithm = der(tags.sequence, objectIdentifier(SHA256_WITH_RSA), der(NULL));
  const values = subjectOrder.map((type) => [type, request.subject.get(type) ?? []] as const);
  const toBeSigned = der(
    tags.sequence,
    der(VERSION, der(tags.integer, [2])),
    der(tags.integer, [1 + random.below(127), ...randomBytes(random, SERIAL_BYTES - 1)]),
    algorithm,
    encodeName([[attributes.commonName, ['kubernetes']]]),
    der(tags.sequence, encodeTime(rfc3339(notBefore)), encodeTime(rfc3339(notAfter))),
    encodeName(values),
    request.publicKey,
    der(EXTENSIONS, der(tags.sequence, ...extensions(request, usages))),
  );
  const signature = der(tags.bitString, [0], randomBytes(random, SIGNATURE_BYTES));
  const certificate = base64OfBytes(der(tags.sequence, toBeSigned, algorithm, signature));
  const labels: Readonly<Record<string, string>> = {
    [attributes.organization]: 'O',
    [attributes.commonName]: 'CN',
  };
  const subject = values.flatMap(([type, texts]) =>
    labels[type] ? texts.map((text) => `${labels[type]}=${text}`) : [],
  );
  return [
    `subject=${subject.join(', ')}`,
    'issuer=CN=kubernetes',
    `notAfter=${rfc3339(notAfter)}`,
    '-----BEGIN CERTIFICATE-----',
    ...(certificate.match(/.{1,64}/g) ?? []),
    '-----END CERTIFICATE-----',
    '',
  ].join('\n');
}

function extensions({ alternativeNames }: CertificateRequest, usages: readonly string[]): Bytes[] {
  const bits = usages.flatMap((usage) => keyUsages[usage] ?? []);
  const last = Math.max(...bits);
  const set = [...new Set(bits)].reduce((byte, bit) => byte | (0x80 >> bit), 0);
  const extended = usages.flatMap((usage) => purposes[usage] ?? []).sort();
  const authority = AUTHORITY_KEY_ID.match(/../g)?.map((byte) => Number.parseInt(byte, 16)) ?? [];
  return [
    ...(bits.length > 0 ? [encodeExtension(OID_KEY_USAGE, der(tags.bitString, [7 - last, set]), true)] : []),
    ...(extended.length > 0
      ? [encodeExtension(OID_EXTENDED_KEY_USAGE, der(tags.sequence, ...extended.map(objectIdentifier)))]
      : []),
    encodeExtension(OID_BASIC_CONSTRAINTS, der(tags.sequence), true),
    encodeExtension(OID_AUTHORITY_KEY_ID, der(tags.sequence, der(KEY_IDENTIFIER, authority))),
    ...(alternativeNames.length > 0
      ? [encodeExtension(SUBJECT_ALT_NAME, der(tags.sequence, ...alternativeNames))]
      : []),
  ];
}

const randomBytes = (random: ReturnType<Simulation['random']>, count: number): Bytes =>
  Array.from({ length: count }, () => random.below(256));
