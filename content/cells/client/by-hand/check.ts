import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** Each object is stored where it belongs. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const keys = events.flatMap((event) => (event.kind === 'etcd.put' ? [event.data.key] : []));
  const inShop = (kind: string, resource: string, advice: string): CheckResult => {
    const key = keys.find((each) => each.startsWith(`/registry/${resource}/`) && each.endsWith('/web'));
    if (!key) return { passed: false, words: `The ${kind} wasn’t created. ${advice}` };
    const namespace = key.split('/').at(-2);
    return namespace === 'shop'
      ? { passed: true, words: `The ${kind} is in the namespace shop.` }
      : { passed: false, words: `The ${kind} is in the namespace ${namespace}. It belongs in shop.` };
  };
  const hasRole = keys.includes('/registry/clusterroles/web');
  return [
    inShop('Pod', 'pods', 'Leave its path as it was.'),
    inShop('ConfigMap', 'configmaps', 'Its path is like the Pod’s, and ends with its NAME from the table.'),
    inShop('Deployment', 'deployments', 'Its APIVERSION has a group, so its path starts with /apis/.'),
    {
      passed: hasRole,
      words: hasRole
        ? 'The ClusterRole was created.'
        : 'The ClusterRole wasn’t created. Look at its APIVERSION, and at whether it’s NAMESPACED.',
      outcome: 'all four objects are created, at **the paths that discovery gave you**.',
    },
  ];
}
