/** `kubectl describe csr`. Source: k8s.io/kubectl/pkg/describe/describe.go, `describeCertificateSigningRequest`. */
import { attributes, type CertificateRequest, parseRequest } from '../../api/encoding/certificate-request.ts';
import { contentOf, readDer } from '../../api/encoding/der.ts';
import type { CertificateSigningRequest } from '../../api/generated/certificates-v1.ts';
import { labelsText } from '../../api/selector-text.ts';
import { humanDuration } from '../../api/tables.ts';
import { CommandError } from '../errors/errors.ts';
import { formatLongTime } from './describe-object.ts';
import type { ObjectDescription } from './describer.ts';

const SERIAL_NUMBER = '2.5.4.5';

/** The parts of a subject that can have several values, with their object identifiers. */
const subjectLists = {
  Organization: attributes.organization,
  'Organizational Unit': '2.5.4.11',
  Country: '2.5.4.6',
  Locality: '2.5.4.7',
  Province: '2.5.4.8',
  StreetAddress: '2.5.4.9',
  PostalCode: '2.5.4.17',
};

/** The DER tag byte for each kind of subject alternative name. */
const nameTags = { 'DNS Names': 130, 'Email Addresses': 129, URIs: 134, 'IP Addresses': 135 };

export async function describeCertificateRequest(description: ObjectDescription): Promise<void> {
  const { text } = description;
  const { metadata, spec, status } = description.object as Required<CertificateSigningRequest>;
  await description.readEvents();
  const { subject, alternativeNames } = parseRequestOrFail(spec.request);
  const listLines = (title: string, values: readonly string[] = []): void => {
    if (values.length > 0) text.line(0, `\t${title}:\t${values.join('\n\t\t')}`);
  };
  description.line('Name', metadata.name);
  description.line('Labels', labelsText(metadata.labels));
  description.line('Annotations', labelsText(metadata.annotations));
  description.line('CreationTimestamp', formatLongTime(metadata.creationTimestamp));
  description.line('Requesting User', spec.username ?? '');
  description.line('Signer', spec.signerName);
  if (spec.expirationSeconds) description.line('Requested Duration', humanDuration(spec.expirationSeconds));
  description.line('Status', statusText(status));
  text.line(0, 'Subject:');
  listLines('Common Name', [subject.get(attributes.commonName)?.at(-1) ?? '']);
  listLines('Serial Number', [subject.get(SERIAL_NUMBER)?.at(-1) ?? '']);
  for (const [title, id] of Object.entries(subjectLists)) listLines(title, subject.get(id));
  if (alternativeNames.length > 0) text.line(0, 'Subject Alternative Names:');
  for (const [title, tag] of Object.entries(nameTags))
    listLines(title, alternativeNames.filter(([first]) => first === tag).map(nameText));
}

function parseRequestOrFail(request: string): CertificateRequest {
  try {
    return parseRequest(request);
  } catch (error) {
    throw new CommandError(`Error parsing CSR: ${(error as Error).message}`);
  }
}

function statusText({ conditions = [], certificate }: CertificateSigningRequest['status'] = {}): string {
  const findCondition = (wanted: string): string | undefined =>
    conditions.find(({ type }) => type === wanted)?.type;
  const words = [
    findCondition('Denied') ?? findCondition('Approved') ?? 'Pending',
    findCondition('Failed'),
    certificate && 'Issued',
  ];
  return words.filter(Boolean).join(',');
}

function nameText(der: readonly number[]): string {
  const bytes = Uint8Array.from(der);
  const content = [...contentOf(bytes, readDer(bytes))];
  if (der[0] !== nameTags['IP Addresses']) return String.fromCharCode(...content);
  if (content.length === 4) return content.join('.');
  const groups = content.flatMap((byte, at) =>
    at % 2 ? [] : (byte * 256 + (content[at + 1] ?? 0)).toString(16),
  );
  // In an IPv6 address, `::` replaces the longest run of zero groups.
  const address = groups.join(':');
  const [zeros] = address.match(/(^|:)0(:0)+(:|$)/g)?.sort((a, b) => b.length - a.length) ?? [];
  return zeros ? address.replace(zeros, '::') : address;
}
