/**
 * Checks whether a user may approve or sign certificates for a signer.
 * Source: plugin/pkg/admission/certificates/util.go, 1.36.4.
 */
import { type AdmissionAttributes, type AdmissionContext, refused } from '#engine';
import type { CertificateSigningRequest } from '../../../api/generated/certificates-v1.ts';
import { buildPermissionCheck } from '../../authorization.ts';

/** Throws a 403 unless the user may use `verb` on the signer, or on its domain (`example.com/*`). */
export function checkSigner(verb: string, attributes: AdmissionAttributes, context: AdmissionContext): void {
  const signer = (attributes.oldObject as CertificateSigningRequest).spec?.signerName ?? '';
  const check = buildPermissionCheck(attributes.user, {
    verb,
    group: 'certificates.k8s.io',
    resource: 'signers',
  });
  const allows = (name: string): boolean => context.server.authorize({ ...check, name }).decision === 'Allow';
  if (!allows(signer) && !allows(`${signer.split('/')[0]}/*`))
    throw refused(attributes, `user not permitted to ${verb} requests with signerName "${signer}"`);
}
