/**
 * Issues certificates for approved CertificateSigningRequests. Requests for third-party signers are left to
 * programs such as cert-manager. Source: pkg/controller/certificates/signer, 1.36.4.
 */
import { base64 } from '../../api/encoding/base64.ts';
import {
  type CertificateRequest,
  kubeletError,
  parseRequest,
} from '../../api/encoding/certificate-request.ts';
import type { CertificateSigningRequest } from '../../api/generated/certificates-v1.ts';
import { type PerSimulation, perSimulation } from '../../sim/per-simulation.ts';
import { rfc3339 } from '../../sim/time.ts';
import { type ControllerContext, onAddOrUpdate } from '../controller-context.ts';
import { updateStatus } from '../object-requests.ts';
import { issueCertificate } from './certificate-authority.ts';

const REQUESTS = '/apis/certificates.k8s.io/v1/certificatesigningrequests';

/** Returns why a signer rejects a request, or undefined if it accepts it. */
type Validate = (request: CertificateRequest, usages: readonly string[]) => string | undefined;

const signers: Readonly<Record<string, Validate>> = {
  'kubernetes.io/kube-apiserver-client': (_, usages) => clientError(usages),
  'kubernetes.io/kube-apiserver-client-kubelet': (request, usages) =>
    kubeletError(request, usages, 'client auth'),
  'kubernetes.io/kubelet-serving': (request, usages) => kubeletError(request, usages, 'server auth'),
};

function clientError(usages: readonly string[]): string | undefined {
  const known = ['digital signature', 'key encipherment', 'client auth'];
  const wrong = usages.find((usage) => !known.includes(usage));
  if (wrong) return `invalid usage for client certificate: ${wrong}`;
  return usages.includes('client auth')
    ? undefined
    : 'missing required usage for client certificate: client auth';
}

/** Replaces a PEM certificate's fake signature with a real one, which real clients need. Must not reject. */
export type OutsideSigner = (certificate: string) => Promise<string>;

export function startController({ sim, client, watch, queue }: ControllerContext): void {
  const work = queue({ workers: 5, sync });
  const requests = watch<CertificateSigningRequest>(REQUESTS, onAddOrUpdate(work.enqueue));

  async function sync(name: string): Promise<void> {
    const object = requests.get(name);
    const { spec, status = {} } = object ?? {};
    const { conditions = [] } = status;
    const has = (type: string): boolean => conditions.some((condition) => condition.type === type);
    const errorOf = signers[spec?.signerName ?? ''];
    if (!object || !spec || !errorOf || status.certificate || !has('Approved') || has('Failed')) return;
    const request = parseRequest(spec.request);
    const error = errorOf(request, spec.usages ?? []);
    if (error) {
      const failed = {
        type: 'Failed',
        status: 'True',
        reason: 'SignerValidationFailure',
        message: error,
        lastUpdateTime: rfc3339(sim.now),
      };
      await updateStatus(client, object, { ...status, conditions: [...conditions, failed] });
      return;
    }
    const certificate = issueCertificate(sim, request, spec.usages ?? [], spec.expirationSeconds);
    const { sign } = outsideSigner(sim);
    const pem = sign ? await sim.waitForOutside('a signature', () => sign(certificate)) : certificate;
    await updateStatus(client, object, { ...status, certificate: base64(pem) });
  }
}

/** Holds the function that adds real signatures to certificates. Only `one-pod serve` sets it. */
export const outsideSigner: PerSimulation<{ sign?: OutsideSigner | undefined }> = perSimulation(() => ({}));
