/**
 * Two of NodeRestriction's checks. They live outside the plugin because they need code that the plugin API
 * (`#engine`) doesn't export.
 * Source: plugin/pkg/admission/noderestriction, 1.36.4.
 */
import { parseRequest, attributes as subjectAttributes } from '../../api/encoding/certificate-request.ts';
import type { CertificateSigningRequest } from '../../api/generated/certificates-v1.ts';
import type { PersistentVolumeClaim } from '../../api/generated/core-v1.ts';
import { concerns, type MutableAttributes, refused } from '../../plugin-api/admission/admission.ts';
import { nodeOf } from '../../plugin-api/authorization/user-info.ts';
import { structDiff } from '../validation/struct-diff.ts';

/** Throws a StatusError for a write that the kubelet may not make. */
export function checkNodeWrite(attributes: MutableAttributes): void {
  const node = nodeOf(attributes.user) ?? '';
  const objection = concerns(attributes, 'persistentvolumeclaims/status')
    ? claimObjection(attributes, node)
    : concerns(attributes, 'certificatesigningrequests.certificates.k8s.io') &&
      requestObjection(attributes, node);
  if (objection) throw refused(attributes, objection);
}

/** Returns an error if a kubelet changes more of a PVC than its resize status, and '' otherwise. */
function claimObjection({ object, oldObject }: MutableAttributes, node: string): string {
  const [before, after] = ([oldObject, object] as PersistentVolumeClaim[]).map((claim) => {
    const { resourceVersion: _, managedFields: __, ...metadata } = claim.metadata;
    const { phase, accessModes, currentVolumeAttributesClassName, modifyVolumeStatus } = claim.status ?? {};
    const status = { phase, accessModes, currentVolumeAttributesClassName, modifyVolumeStatus };
    return { metadata, spec: claim.spec, status };
  });
  const changes = structDiff('PersistentVolumeClaim', before, after);
  return (
    changes &&
    `node "${node}" is not allowed to update fields other than status.quantity and status.conditions: ${changes}`
  );
}

const kubeletSigners = ['kubernetes.io/kubelet-serving', 'kubernetes.io/kube-apiserver-client-kubelet'];

/** Returns an error if a kubelet requests another node's certificate, and '' otherwise. */
function requestObjection({ operation, object }: MutableAttributes, node: string): string {
  const { spec } = (object ?? {}) as CertificateSigningRequest;
  if (operation !== 'CREATE' || !spec || !kubeletSigners.includes(spec.signerName)) return '';
  const user = `system:node:${node}`;
  try {
    const isOwnName = parseRequest(spec.request).subject.get(subjectAttributes.commonName)?.at(-1) === user;
    return isOwnName ? '' : `can only create a node CSR with CN=${user}`;
  } catch {
    return 'unable to parse csr: PEM block type must be CERTIFICATE REQUEST';
  }
}
