/**
 * Approves kubelets' requests for client certificates, if a SubjectAccessReview allows the requester.
 * Source: pkg/controller/certificates/approver, 1.36.4.
 */

import { attributes, kubeletError, parseRequest } from '../../api/encoding/certificate-request.ts';
import type { CertificateSigningRequest } from '../../api/generated/certificates-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import { type ControllerContext, onAddOrUpdate } from '../controller-context.ts';

const REQUESTS = '/apis/certificates.k8s.io/v1/certificatesigningrequests';

interface AccessReview extends KubeObject {
  status?: { allowed?: boolean };
}

export function startController({ client, watch, queue }: ControllerContext): void {
  const work = queue({ workers: 5, sync });
  const requests = watch<CertificateSigningRequest>(REQUESTS, onAddOrUpdate(work.enqueue));

  async function sync(name: string): Promise<void> {
    const object = requests.get(name);
    const { spec, status = {} } = object ?? {};
    const { conditions = [] } = status;
    if (!object || spec?.signerName !== 'kubernetes.io/kube-apiserver-client-kubelet') return;
    if (status.certificate || conditions.some(({ type }) => type === 'Approved' || type === 'Denied')) return;
    const request = parseRequest(spec.request);
    if (kubeletError(request, spec.usages ?? [], 'client auth')) return;
    const isForRequester = request.subject.get(attributes.commonName)?.at(-1) === spec.username;
    const recognizers = [
      ...(isForRequester ? [['selfnodeclient', 'self kubelet']] : []),
      ['nodeclient', 'kubelet'],
    ];
    for (const [subresource = '', whose] of recognizers) {
      if (!(await isAllowed(spec, subresource))) continue;
      const approved = {
        type: 'Approved',
        status: 'True',
        reason: 'AutoApproved',
        message: `Auto approving ${whose} client certificate after SubjectAccessReview.`,
      };
      const approval = { ...object, status: { ...status, conditions: [...conditions, approved] } };
      await client.update(`${REQUESTS}/${name}/approval`, approval);
      return;
    }
  }

  async function isAllowed(
    { username, uid, groups, extra }: NonNullable<CertificateSigningRequest['spec']>,
    subresource: string,
  ): Promise<boolean> {
    const resource = { group: 'certificates.k8s.io', resource: 'certificatesigningrequests' };
    const review = {
      kind: 'SubjectAccessReview',
      apiVersion: 'authorization.k8s.io/v1',
      metadata: {},
      spec: {
        resourceAttributes: { ...resource, verb: 'create', subresource },
        ...{ user: username, groups, extra, uid },
      },
      status: { allowed: false },
    };
    const path = '/apis/authorization.k8s.io/v1/subjectaccessreviews';
    return (await client.create<AccessReview>(path, review)).status?.allowed ?? false;
  }
}
