/** The messages of a TLS 1.3 handshake (RFC 8446, section 4), with their extensions in Go's order. */

import { field, group, type LabeledBytes, lengthPrefixed, text, uint } from '../capture/fields.ts';
import type { Certificate } from '../certificates/certificate.ts';
import { parseCertificateFields } from '../certificates/certificate-fields.ts';
import { labeledCertificate } from '../certificates/certificate-rows.ts';
import type { KeyShare } from './key-exchange.ts';
import type { TlsChoice, TlsOffer } from './negotiation.ts';
import {
  cipherSuites,
  extensionTypes,
  groups,
  messageTypes,
  namesOf,
  signatureSchemes,
  versions,
} from './parameters.ts';

export function clientHello(
  offer: TlsOffer,
  random: Uint8Array,
  sessionId: Uint8Array,
  shares: readonly KeyShare[],
): LabeledBytes {
  const { serverName, protocols } = offer;
  const suites = lengthPrefixed(2, ...offer.cipherSuites.map(cipherSuite));
  const hostName = lengthPrefixed(
    2,
    uint('name type', 1, 0, 'host name'),
    lengthPrefixed(2, text('host name', serverName)),
  );
  const offeredGroups = lengthPrefixed(2, ...offer.groups.map(namedGroup));
  const sharedGroups = shares.map((share) => share.group).join(', ');
  return message(
    'ClientHello',
    ...helloStart(random, sessionId),
    group('cipher suites', [suites], `${offer.cipherSuites.length} choices`),
    field('compression', Uint8Array.of(1, 0), 'none'),
    extensions(
      serverName !== '' && extension('server_name', serverName, hostName),
      extension('ec_point_formats', '', lengthPrefixed(1, uint('format', 1, 0, 'uncompressed'))),
      extension('renegotiation_info', '', lengthPrefixed(1)),
      extension('extended_master_secret'),
      extension('signed_certificate_timestamp'),
      extension(
        'status_request',
        '',
        uint('status type', 1, 1, 'OCSP'),
        lengthPrefixed(2),
        lengthPrefixed(2),
      ),
      extension('supported_groups', `${offer.groups.length} choices`, offeredGroups),
      schemes('signature_algorithms', offer.signatureSchemes),
      schemes('signature_algorithms_cert', offer.certificateSchemes),
      protocols.length > 0 && alpn(protocols),
      extension(
        'supported_versions',
        offer.versions.join(', '),
        lengthPrefixed(1, ...offer.versions.map(version)),
      ),
      extension('key_share', sharedGroups, lengthPrefixed(2, ...shares.flatMap(keyShare))),
    ),
  );
}

export const serverHello = (
  choice: TlsChoice,
  random: Uint8Array,
  sessionId: Uint8Array,
  share: KeyShare,
): LabeledBytes =>
  message(
    'ServerHello',
    ...helloStart(random, sessionId),
    cipherSuite(choice.cipherSuite),
    uint('compression', 1, 0, 'none'),
    extensions(
      extension('supported_versions', choice.version, version(choice.version)),
      extension('key_share', share.group, ...keyShare(share)),
    ),
  );

export const encryptedExtensions = ({ serverName }: TlsOffer, { protocol }: TlsChoice): LabeledBytes =>
  message(
    'EncryptedExtensions',
    extensions(protocol !== undefined && alpn([protocol]), serverName !== '' && extension('server_name')),
  );

export function certificateRequest({ bytes, subject }: Certificate): LabeledBytes {
  const known = namesOf(signatureSchemes).filter((name) => !name.startsWith('mldsa'));
  const forHandshakes = known.filter((name) => !/pkcs1|_sha1$/.test(name));
  const { offset, end } = parseCertificateFields(bytes).subject;
  const authority = field('authority', bytes.subarray(offset, end), subject);
  return message(
    'CertificateRequest',
    noContext,
    extensions(
      extension('status_request'),
      extension('signed_certificate_timestamp'),
      schemes('signature_algorithms', forHandshakes),
      schemes('signature_algorithms_cert', known),
      extension('certificate_authorities', subject, lengthPrefixed(2, lengthPrefixed(2, authority))),
    ),
  );
}

/** Builds a Certificate message. A client without a certificate sends an empty list. */
export function certificateMessage(certificate: Certificate | undefined): LabeledBytes {
  const labeled =
    certificate && group('certificate', [labeledCertificate(certificate.bytes)], certificate.subject);
  const entries = labeled ? [lengthPrefixed(3, labeled), extensions()] : [];
  return message('Certificate', noContext, group('certificate list', [lengthPrefixed(3, ...entries)]));
}

export const certificateVerify = (signature: Uint8Array): LabeledBytes =>
  message(
    'CertificateVerify',
    scheme('rsa_pss_rsae_sha256'),
    lengthPrefixed(2, field('handshake signature', signature)),
  );

export const finished = (verifyData: Uint8Array): LabeledBytes =>
  message('Finished', field('verify data', verifyData));

const message = (name: keyof typeof messageTypes, ...parts: LabeledBytes[]): LabeledBytes =>
  group(name, [uint('message type', 1, messageTypes[name], name), lengthPrefixed(3, ...parts)]);

const helloStart = (random: Uint8Array, sessionId: Uint8Array): LabeledBytes[] => [
  uint('legacy version', 2, versions['TLS 1.2'], 'TLS 1.2'),
  field('random', random),
  lengthPrefixed(1, field('session ID', sessionId)),
];

const noContext = uint('request context', 1, 0, 'none');

const extensions = (...all: (LabeledBytes | false)[]): LabeledBytes =>
  group('extensions', [lengthPrefixed(2, ...all.filter((each) => each !== false))]);

const extension = (name: keyof typeof extensionTypes, summary = '', ...parts: LabeledBytes[]): LabeledBytes =>
  group(name, [uint('extension type', 2, extensionTypes[name]), lengthPrefixed(2, ...parts)], summary);

const alpn = (protocols: readonly string[]): LabeledBytes =>
  extension(
    'application_layer_protocol_negotiation',
    protocols.join(', '),
    lengthPrefixed(2, ...protocols.map((name) => lengthPrefixed(1, text('protocol', name)))),
  );

const schemes = (name: keyof typeof extensionTypes, names: TlsOffer['signatureSchemes']): LabeledBytes =>
  extension(name, `${names.length} choices`, lengthPrefixed(2, ...names.map(scheme)));

const keyShare = (share: KeyShare): LabeledBytes[] => [
  namedGroup(share.group),
  lengthPrefixed(2, field('public key', share.bytes)),
];

const codeFrom =
  <Name extends string>(label: string, table: Readonly<Record<Name, number>>) =>
  (name: Name): LabeledBytes =>
    uint(label, 2, table[name], name);

const cipherSuite = codeFrom('cipher suite', cipherSuites);
const namedGroup = codeFrom('group', groups);
const scheme = codeFrom('algorithm', signatureSchemes);
const version = codeFrom('version', versions);
