/** Labels each field in a DER certificate's bytes, for display. */
import { contentOf, type DerValue } from '../../api/encoding/der.ts';
import type { Field, LabeledBytes } from '../capture/fields.ts';
import {
  alternativeName,
  distinguishedName,
  extensionText,
  identifier,
  parseCertificateFields,
  timeOf,
} from './certificate-fields.ts';

export function labeledCertificate(bytes: Uint8Array): LabeledBytes {
  const parts = parseCertificateFields(bytes);
  const { tbsCertificate, version, serialNumber, subjectPublicKeyInfo, signatureValue } = parts;
  const label = (depth: number, part: DerValue, name: string, value = ''): Field => {
    return { start: part.offset, end: part.end, depth, name, value };
  };
  const extensions = parts.extensions.flatMap((extension) => {
    const { name, critical, whole, value } = extension;
    const names = name === 'subjectAltName' ? value.parts : [];
    return [
      label(1, whole, `${name}${critical ? ' (critical)' : ''}`, extensionText(bytes, extension)),
      ...names.map((each) => label(2, each, alternativeName(bytes, each))),
    ];
  });
  const signedBytes = tbsCertificate.end - tbsCertificate.offset;
  const fields = [
    label(0, tbsCertificate, 'tbsCertificate', `what is signed, ${signedBytes} bytes`),
    ...(version ? [label(1, version, 'version', String((bytes[version.end - 1] ?? 0) + 1))] : []),
    label(1, serialNumber, 'serialNumber', `${contentOf(bytes, serialNumber).length} bytes`),
    label(1, parts.signature, 'signature', identifier(bytes, parts.signature)),
    label(1, parts.issuer, 'issuer', distinguishedName(bytes, parts.issuer)),
    label(1, parts.notBefore, 'notBefore', timeOf(bytes, parts.notBefore)),
    label(1, parts.notAfter, 'notAfter', timeOf(bytes, parts.notAfter)),
    label(1, parts.subject, 'subject', distinguishedName(bytes, parts.subject)),
    label(1, subjectPublicKeyInfo, 'subjectPublicKeyInfo', algorithmOf(bytes, subjectPublicKeyInfo)),
    ...extensions,
    label(0, parts.signatureAlgorithm, 'signatureAlgorithm', identifier(bytes, parts.signatureAlgorithm)),
    label(0, signatureValue, 'signatureValue', `${contentOf(bytes, signatureValue).length - 1} bytes`),
  ];
  return { bytes, fields };
}

const algorithmOf = (bytes: Uint8Array, { parts: [algorithm] }: DerValue): string =>
  algorithm ? identifier(bytes, algorithm) : '';
