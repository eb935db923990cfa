/**
 * Rejects a change to a CertificateSigningRequest's status unless the user may `sign` for its signer.
 * Source: plugin/pkg/admission/certificates/signing, 1.36.4.
 */
import { type AdmissionPlugin, concerns, deepEqual } from '#engine';
import type { CertificateSigningRequest } from '../../../api/generated/certificates-v1.ts';
import { checkSigner } from './signer-access.ts';

const statusOf = (request: unknown): object => (request as CertificateSigningRequest).status ?? {};

export const CertificateSigning: AdmissionPlugin = {
  name: 'CertificateSigning',
  handles: (attributes) =>
    attributes.operation === 'UPDATE' &&
    concerns(attributes, 'certificatesigningrequests/status.certificates.k8s.io'),

  validate(attributes, context) {
    if (!deepEqual(statusOf(attributes.object), statusOf(attributes.oldObject)))
      checkSigner('sign', attributes, context);
  },
};
