/**
 * Type-checks each ValidatingAdmissionPolicy's expressions, and writes the warnings to its status.
 * Source: pkg/controller/validatingadmissionpolicystatus, 1.36.4.
 */
import { type ControllerContext, onAddOrUpdate } from '../controller-context.ts';
import { findTypeWarnings, type ValidatingPolicy } from './policy-type-checker.ts';

const POLICIES = '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies';
const NAME = 'validatingadmissionpolicy-status-controller';

export function startController({ client, watch, queue }: ControllerContext): void {
  const work = queue({ workers: 5, sync });
  const policies = watch<ValidatingPolicy>(POLICIES, onAddOrUpdate(work.enqueue));

  async function sync(name: string): Promise<void> {
    const policy = policies.get(name);
    const { generation = 0 } = policy?.metadata ?? {};
    if (!policy || generation <= (policy.status?.observedGeneration ?? 0)) return;
    const warnings = await findTypeWarnings(client, policy);
    const typeChecking = warnings.length > 0 ? { expressionWarnings: warnings } : {};
    const { apiVersion, kind } = policy;
    const applied = {
      ...{ kind, apiVersion, metadata: { name } },
      status: { observedGeneration: generation, typeChecking },
    };
    const query = { fieldManager: NAME, force: 'true' };
    await client.patch(`${POLICIES}/${name}/status`, 'application/apply-patch+yaml', applied, { query });
  }
}
