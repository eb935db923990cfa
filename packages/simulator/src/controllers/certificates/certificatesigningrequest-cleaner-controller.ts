/**
 * Deletes old CertificateSigningRequests once an hour. A request is old an hour after it's issued or denied,
 * or after it has been pending for a day. Source: pkg/controller/certificates/cleaner, 1.36.4.
 */

import type { CertificateSigningRequest } from '../../api/generated/certificates-v1.ts';
import type { Time } from '../../api/object.ts';
import { rfc3339, seconds } from '../../sim/time.ts';
import type { ControllerContext } from '../controller-context.ts';
import { repeat } from '../repeat.ts';

const REQUESTS = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
const HOUR = seconds(3600);

export function startController({ sim, client, watch }: ControllerContext): void {
  const requests = watch<CertificateSigningRequest>(REQUESTS);
  const isOlder = (time: Time | null | undefined, hours: number): boolean =>
    !!time && time < rfc3339(seconds(sim.now / 1_000_000 - hours * 3600));

  function isOld({ metadata, status = {} }: CertificateSigningRequest): boolean {
    const { conditions = [], certificate } = status;
    if (conditions.length === 0) return isOlder(metadata.creationTimestamp, 24);
    return conditions.some(
      ({ type, lastUpdateTime }) =>
        (type === 'Denied' || (type === 'Approved' && certificate)) && isOlder(lastUpdateTime, 1),
    );
  }

  repeat(sim, 'certificate cleaner', HOUR, async () => {
    for (const request of [...requests.values()].filter(isOld))
      await client.delete(`${REQUESTS}/${request.metadata.name}`);
  });
}
