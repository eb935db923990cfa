/** Validates a CertificateSigningRequest. Source: pkg/apis/certificates/validation. */
import { fromBase64 } from '../../api/encoding/base64-text.ts';
import type { CertificateSigningRequest } from '../../api/generated/certificates-v1.ts';
import { type DeepReadonly, deepEqual } from '../../api/object.ts';
import type { ErrorList } from '../../api/validation/field-errors.ts';
import type { Validation } from '../resource.ts';
import { eachItem, requireOneOf, requireUnique } from './checks.ts';
import { validateMetadata } from './metadata.ts';
import { validateSignerName } from './signer-name.ts';

type Request = DeepReadonly<CertificateSigningRequest>;

const EXPIRATION_SECONDS_MIN = 600;
const ASN1_SEQUENCE_TAG = 0x30;

const usages = [
  ...['any', 'cert sign', 'client auth', 'code signing', 'content commitment', 'crl sign'],
  ...['data encipherment', 'decipher only', 'digital signature', 'email protection', 'encipher only'],
  ...['ipsec end system', 'ipsec tunnel', 'ipsec user', 'key agreement', 'key encipherment'],
  ...['microsoft sgc', 'netscape sgc', 'ocsp signing', 's/mime', 'server auth', 'signing', 'timestamping'],
];

/** The parts of the status that a write may set. */
interface Rights {
  readonly approval?: boolean;
  readonly certificate?: boolean;
}

export const csrValidation: Validation<CertificateSigningRequest> = {
  validate: (request) => errorsOf(request).causes,
  validateUpdate: (request, old) => updateErrors(request, old, {}),
};
export const csrApprovalValidation: Validation<CertificateSigningRequest> = {
  validateUpdate: (request, old) => updateErrors(request, old, { approval: true }),
};
export const csrStatusValidation: Validation<CertificateSigningRequest> = {
  validateUpdate: (request, old) => updateErrors(request, old, { certificate: true }),
};

function errorsOf({ metadata, spec, status }: Request): ErrorList {
  const errors = validateMetadata(metadata, () => []);
  const { request = '', signerName = '', usages: requestedUsages = [], expirationSeconds } = spec ?? {};
  const error = requestError(request);
  if (error) errors.invalid('spec.request', request || null, error);
  if (requestedUsages.length === 0) errors.required('spec.usages');
  eachItem(requestedUsages, 'spec.usages', (usage, at) => errors.oneOf(at, usage, usages));
  requestedUsages.forEach((usage, i) => {
    if (requestedUsages.indexOf(usage) < i) errors.duplicate(`spec.usages[${i}]`, usage);
  });
  if (signerName === 'kubernetes.io/legacy-unknown') {
    const why = 'the legacy signerName is not allowed via this API version';
    errors.invalid('spec.signerName', signerName, why);
  } else validateSignerName(signerName, 'spec.signerName', errors);
  if (expirationSeconds !== undefined && expirationSeconds < EXPIRATION_SECONDS_MIN) {
    const why = 'may not specify a duration less than 600 seconds (10 minutes)';
    errors.invalid('spec.expirationSeconds', expirationSeconds, why);
  }
  validateConditions(status?.conditions ?? [], errors);
  const certificate = certificateError(status?.certificate);
  if (certificate) errors.invalid('status.certificate', '<certificate data>', certificate);
  return errors;
}

/** Checks the PEM block of a request. The simulation can't verify its signature. */
function requestError(request: string): string | undefined {
  const text = fromBase64(request);
  const block = /-----BEGIN CERTIFICATE REQUEST-----\r?\n([\s\S]*?)-----END CERTIFICATE REQUEST-----/.exec(
    text,
  );
  if (!block) return 'PEM block type must be CERTIFICATE REQUEST';
  const der = fromBase64((block[1] ?? '').replace(/\s/g, ''));
  return der.charCodeAt(0) === ASN1_SEQUENCE_TAG ? undefined : "asn1: structure error: tags don't match";
}

function certificateError(certificate: string | undefined): string | undefined {
  if (!certificate) return undefined;
  const types = [...fromBase64(certificate).matchAll(/-----BEGIN ([^-]+)-----/g)].map(([, type]) => type);
  if (types.length === 0) return 'must contain at least one CERTIFICATE PEM block';
  const other = types.find((type) => type !== 'CERTIFICATE');
  return other === undefined
    ? undefined
    : `only CERTIFICATE PEM blocks are allowed, found ${JSON.stringify(other)}`;
}

type Conditions = NonNullable<NonNullable<Request['status']>['conditions']>;

function validateConditions(conditions: Conditions, errors: ErrorList): void {
  const seen = new Set<string>();
  eachItem(conditions, 'status.conditions', ({ type, status }, field) => {
    if (!type) errors.required(`${field}.type`);
    const isDecision = ['Approved', 'Denied', 'Failed'].includes(type);
    requireOneOf(`${field}.status`, status, isDecision ? ['True'] : ['False', 'True', 'Unknown'], errors);
    const opposite = type === 'Approved' ? 'Denied' : type === 'Denied' ? 'Approved' : '';
    if (seen.has(opposite))
      errors.invalid('status.conditions', type, 'Approved and Denied conditions are mutually exclusive');
    requireUnique(`${field}.type`, type, seen, errors);
  });
}

function updateErrors(request: Request, old: Request, rights: Rights): ErrorList['causes'] {
  const errors = errorsOf(request);
  const conditionsOfType = ({ status }: Request, type: string): Conditions =>
    (status?.conditions ?? []).filter((condition) => condition.type === type);
  const field = 'status.conditions';
  for (const type of ['Approved', 'Denied', 'Failed'])
    if (conditionsOfType(request, type).length < conditionsOfType(old, type).length)
      errors.forbidden(field, `updates may not remove a condition of type "${type}"`);
  for (const type of rights.approval ? [] : ['Approved', 'Denied']) {
    const [now, before] = [conditionsOfType(request, type), conditionsOfType(old, type)];
    if (now.length > before.length)
      errors.forbidden(field, `updates may not add a condition of type "${type}"`);
    else if (now.length === before.length && !deepEqual(now, before))
      errors.forbidden(field, `updates may not modify a condition of type "${type}"`);
  }
  const [certificate, oldCertificate] = [request.status?.certificate ?? '', old.status?.certificate ?? ''];
  if (certificate !== oldCertificate) {
    if (!rights.certificate)
      errors.forbidden('status.certificate', 'updates may not set certificate content');
    else if (oldCertificate !== '')
      errors.forbidden('status.certificate', 'updates may not modify existing certificate content');
  }
  return errors.causes;
}
