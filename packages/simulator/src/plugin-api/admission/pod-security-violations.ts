/** Lets a plugin check a Pod against the Pod Security Standards. The first call loads the standards' code. */

import type { Pod } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import type { AdmissionContext } from './admission.ts';

/** Lists a Pod's violations of one level of the Pod Security Standards. `version` is `latest` or `v1.N`. */
export async function podSecurityViolations(
  pod: DeepReadonly<Pod>,
  standard: { readonly level: 'privileged' | 'baseline' | 'restricted'; readonly version: string },
  context: AdmissionContext,
): Promise<(readonly [reason: string, detail: string])[]> {
  const { violationsOf } = await context.server.sim.load(() => import('./pod-security-standards.ts'));
  return violationsOf(pod, standard);
}
