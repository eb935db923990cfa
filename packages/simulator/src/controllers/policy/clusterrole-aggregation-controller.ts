/**
 * Gives a ClusterRole with an aggregationRule the rules of all ClusterRoles that it selects by their labels. That's how
 * `admin`, `edit` and `view` get the rules for custom resources.
 * Source: pkg/controller/clusterroleaggregation, 1.36.4.
 */
import { deepEqual } from '../../api/object.ts';
import { labelSelector, type Selector } from '../../api/selectors.ts';
import type { ClusterRole, PolicyRule } from '../../api/types/rbac-v1.ts';
import { type ControllerContext, onAnyChange } from '../controller-context.ts';

const ROLES = '/apis/rbac.authorization.k8s.io/v1/clusterroles';
const NAME = 'clusterrole-aggregation-controller';

export function startController({ client, watch, queue }: ControllerContext): void {
  const work = queue({ workers: 5, sync });
  /** Queues every aggregated role, because a change to any role may affect any of them. */
  const enqueueAll = (): void => {
    for (const { metadata, aggregationRule } of roles.values())
      if (aggregationRule) work.add(metadata.name ?? '');
  };
  const roles = watch<ClusterRole>(ROLES);
  watch(ROLES, onAnyChange(enqueueAll));

  async function sync(name: string): Promise<void> {
    const role = roles.get(name);
    if (!role?.aggregationRule) return;
    const rules: PolicyRule[] = [];
    const others = [...roles.values()].filter((other) => other !== role);
    for (const selector of role.aggregationRule.clusterRoleSelectors ?? [])
      for (const rule of rulesOf(others, labelSelector(selector)))
        if (!rules.some((known) => deepEqual(known, rule))) rules.push(rule);
    if (deepEqual(rules, role.rules ?? [])) return;
    const query = { fieldManager: NAME, force: 'true' };
    const { apiVersion, kind } = role;
    const applied = { kind, apiVersion, metadata: { name }, rules };
    await client.patch(`${ROLES}/${name}`, 'application/apply-patch+yaml', applied, { query });
  }
}

function rulesOf(roles: readonly ClusterRole[], selector: Selector): readonly PolicyRule[] {
  return roles
    .filter(({ metadata }) => selector.matches(metadata.labels))
    .sort(({ metadata: a }, { metadata: b }) => ((a.name ?? '') < (b.name ?? '') ? -1 : 1))
    .flatMap(({ rules }) => rules ?? []);
}
