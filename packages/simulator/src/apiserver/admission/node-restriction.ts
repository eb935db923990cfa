/** Adds PersistentVolumeClaim and CertificateSigningRequest checks to plugins/node-restriction.ts. */
import { type AdmissionPlugin, concerns } from '../../plugin-api/admission/admission.ts';
import { checkNodeWrite } from './node-writes.ts';
import { NodeRestriction } from './plugins/node-restriction.ts';

export const WholeNodeRestriction = {
  ...NodeRestriction,
  admit(attributes, context) {
    NodeRestriction.admit(attributes, context);
    if (
      concerns(attributes, 'persistentvolumeclaims/status', 'certificatesigningrequests.certificates.k8s.io')
    )
      checkNodeWrite(attributes);
  },
} satisfies AdmissionPlugin;
