/** Decides which namespaces the hooks cover. A hook that's down blocks requests there, so the default is small. */
import { builtInResources } from '@one-pod/simulator/internal/apiserver/discovery/discovery.ts';
import { checkNamespaceName } from '../service/manifests.ts';
import { UsageError } from '../user-error.ts';
import type { HookSettings } from './hooks.ts';

/**
 * The namespaces that hooks always skip. They hold the cluster's own Pods and the nodes' heartbeats, and if a
 * hook blocked those, the webhook might never come back.
 */
const SYSTEM_NAMESPACES = ['kube-system', 'kube-node-lease'];

export interface Reach {
  /** The one namespace that the hooks cover. Undefined for `--all-namespaces`. */
  readonly only: string | undefined;
  readonly exempt: readonly string[];
}

interface Flags {
  readonly 'only-namespace'?: string;
  readonly 'all-namespaces'?: boolean;
}

/**
 * Throws a UsageError if the flags don't choose a reach, and the default would leave out requests that a hook is
 * meant to get.
 * @param ownNamespace where the webhook's Pods run, if it runs in the cluster
 */
export function chooseReach(flags: Flags, hooks: readonly HookSettings[], ownNamespace?: string): Reach {
  const { 'only-namespace': only, 'all-namespaces': isAll } = flags;
  const exempt = [...new Set([...SYSTEM_NAMESPACES, ownNamespace ?? []].flat())];
  if (only !== undefined) {
    if (isAll) throw new UsageError('Use either --only-namespace or --all-namespaces.');
    checkNamespaceName('--only-namespace', only);
    if (exempt.includes(only))
      throw new UsageError(`The hooks always skip ${only}. Choose another namespace for --only-namespace.`);
  }
  if (isAll || only) return { only, exempt };
  const reason = ownNamespace
    ? 'With --image, you have to say which namespaces the hooks cover.'
    : hooks.map(explainWiderReach).find(Boolean);
  if (reason) throw new UsageError(`${reason} Add --all-namespaces, or --only-namespace NAME.`);
  return { only: 'default', exempt };
}

export const describeReach = ({ only, exempt }: Reach): string =>
  only
    ? `The hooks only cover objects in the namespace ${only}. To change that, use --only-namespace NAME or --all-namespaces.`
    : `The hooks cover the whole cluster, except these namespaces: ${exempt.join(', ')}.`;

function explainWiderReach({ name, namespaceSelector, rules }: HookSettings): string | undefined {
  const feature = namespaceSelector
    ? 'has its own namespaceSelector'
    : rules.some(mayMatchClusterScoped) && 'has a rule that may match objects without a namespace';
  return feature
    ? `The hook "${name}" ${feature}, but by default, hooks only cover the namespace default.`
    : undefined;
}

/** A custom resource counts as a match, because only its cluster knows its scope. */
function mayMatchClusterScoped({
  scope = '*',
  apiGroups = ['*'],
  resources = [],
}: HookSettings['rules'][number]): boolean {
  if (scope !== '*') return scope === 'Cluster';
  const byGroup = apiGroups.map((group) =>
    [...builtInResources()].flatMap(([groupVersion, served]) =>
      ['*', groupVersion.split('/').at(-2) ?? ''].includes(group) ? served : [],
    ),
  );
  if (byGroup.some(({ length }) => length === 0)) return true;
  return resources.some((resource) => {
    const [plural] = resource.split('/');
    const known = byGroup.flat().filter(({ name }) => plural === '*' || name === plural);
    return known.length === 0 || known.some(({ namespaced }) => !namespaced);
  });
}
