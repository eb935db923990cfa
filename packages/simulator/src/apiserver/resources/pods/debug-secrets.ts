/**
 * Rejects ephemeral containers that use a Secret that the Pod's service account doesn't list, if the account
 * enforces its list.
 * Source: plugin/pkg/admission/serviceaccount `limitEphemeralContainerSecretReferences`, 1.36.4.
 */

import type { Pod, ServiceAccount } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { forbidden, StatusError } from '../../../api/status.ts';
import type { RequestContext } from '../../request/request-context.ts';

export function checkDebugSecrets({ server, info }: RequestContext, { spec }: DeepReadonly<Pod>): void {
  if (server.admission.disabled?.includes('ServiceAccount')) return;
  const { serviceAccountName: name = '', ephemeralContainers = [] } = spec;
  const account = server.lookup<ServiceAccount>('', 'serviceaccounts', info.namespace, name);
  if (!account) {
    const why = name
      ? `error looking up service account ${info.namespace}/${name}: serviceaccount "${name}" not found`
      : `no service account specified for pod ${info.namespace}/${info.name}`;
    throw forbidden(info, info.name, why);
  }
  const limits = account.metadata.annotations?.['kubernetes.io/enforce-mountable-secrets'] ?? '';
  if (!/^(1|t|T|true|TRUE|True)$/.test(limits)) return;
  for (const { name: container, env = [], envFrom = [] } of ephemeralContainers) {
    const uses = [
      ...env.map((each) => [`envVar ${each.name}`, each.valueFrom?.secretKeyRef] as const),
      ...envFrom.map((each) => ['envFrom', each.secretRef] as const),
    ];
    for (const [what, secret] of uses) {
      if (!secret || account.secrets?.some((listed) => listed.name === secret.name)) continue;
      const why = `is not allowed because service account ${name} does not reference that secret`;
      throw new StatusError(
        500,
        '',
        `ephemeral container ${container} with ${what} referencing secret.secretName="${secret.name}" ${why}`,
      );
    }
  }
}
