/**
 * Rejects a CertificateSigningRequest's approval unless the user may `approve` for its signer.
 * Source: plugin/pkg/admission/certificates/approval, 1.36.4.
 */
import { type AdmissionPlugin, concerns } from '#engine';
import { checkSigner } from './signer-access.ts';

export const CertificateApproval: AdmissionPlugin = {
  name: 'CertificateApproval',
  handles: (attributes) =>
    attributes.operation === 'UPDATE' &&
    concerns(attributes, 'certificatesigningrequests/approval.certificates.k8s.io'),
  validate: (attributes, context) => checkSigner('approve', attributes, context),
};
