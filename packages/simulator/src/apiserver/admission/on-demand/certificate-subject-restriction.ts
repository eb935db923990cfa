/**
 * Rejects requests for a client certificate in the group system:masters, whose members may do anything.
 * Source: plugin/pkg/admission/certificates/subjectrestriction, 1.36.4.
 */
import { type AdmissionPlugin, concerns, refused } from '#engine';
import { parseRequest, attributes as subjectAttributes } from '../../../api/encoding/certificate-request.ts';
import type { CertificateSigningRequest } from '../../../api/generated/certificates-v1.ts';

const CLIENT_SIGNER = 'kubernetes.io/kube-apiserver-client';

export const CertificateSubjectRestriction: AdmissionPlugin = {
  name: 'CertificateSubjectRestriction',
  handles: (attributes) =>
    attributes.operation === 'CREATE' &&
    concerns(attributes, 'certificatesigningrequests.certificates.k8s.io'),

  validate(attributes) {
    const { spec } = attributes.object as CertificateSigningRequest;
    if (spec?.signerName === CLIENT_SIGNER && groupsOf(spec.request).includes('system:masters'))
      throw refused(attributes, `use of ${CLIENT_SIGNER} signer with system:masters group is not allowed`);
  },
};

function groupsOf(request: string): readonly string[] {
  try {
    return parseRequest(request).subject.get(subjectAttributes.organization) ?? [];
  } catch {
    // Let a request through if it can't be parsed. The signer rejects it later.
    return [];
  }
}
