/**
 * Finds the RBAC binding and rule that came closest to allowing a request, among the objects stored at that
 * time.
 */

import {
  findRole,
  type GrantedRule,
  ruleAllows,
  rulesGranted,
} from '@one-pod/simulator/plugin-api/authorization/rbac-rules.ts';
import type { AuthorizerAttributes, KubeObject, ObjectLister, RoleBinding } from '#engine';
import type { Run } from '../../../../../explain/questions/run.ts';
import { objectsOf } from '../../../../../explain/questions/versions.ts';

/** A list of subjects, verbs or resources, and the entry that matches the request, if any. */
export interface WordList {
  readonly words: readonly string[];
  readonly match: string | undefined;
}

export interface BoundRole {
  readonly flaw: 'other rules';
  readonly role: string;
  /** The number of rules in the role. `verbs` and `resources` come from the closest rule. */
  readonly rules: number;
  readonly subjects: WordList;
  readonly verbs: WordList;
  readonly resources: WordList;
  /** The binding's namespace, if the request or the binding isn't in `default`. */
  readonly namespace?: WordList;
}

export type ClosestRole =
  | { readonly flaw: 'no binding' }
  | { readonly flaw: 'other subject'; readonly subject: string }
  | { readonly flaw: 'no role'; readonly role: string }
  | BoundRole;

const isCustom = ({ metadata }: RoleBinding): boolean => !/^(?:system|kubeadm):/.test(metadata.name ?? '');

export function findClosestRole(run: Run, before: number, request: AuthorizerAttributes): ClosestRole {
  const objects = createLister(run, before);
  const findIn = (namespace: string): BoundRole[] => {
    const granted = [...rulesGranted(request.user, namespace, objects)].flatMap((each) =>
      'rule' in each && isCustom(each.binding) ? each : [],
    );
    return granted.map((each) =>
      compareRule(each, request, granted.filter(({ binding }) => binding === each.binding).length),
    );
  };
  // A role that only lacks the right namespace comes closer than one that lacks a verb.
  const elsewhere = objectsOf<RoleBinding>(run, 'RoleBinding', before)
    .flatMap(({ metadata }) => findIn(metadata.namespace ?? ''))
    .filter((role) => request.namespace && matchScore(role) === FULL_MATCH);
  const [closest] = [...findIn(request.namespace), ...elsewhere].toSorted(
    (a, b) => matchScore(b) - matchScore(a),
  );
  if (closest) return closest;
  const binding = objects.list<RoleBinding>('', 'rolebindings', request.namespace).findLast(isCustom);
  if (!binding) return { flaw: 'no binding' };
  if (!findRole(binding.roleRef, binding.metadata.namespace ?? '', objects))
    return { flaw: 'no role', role: binding.roleRef.name };
  const [subject] = binding.subjects ?? [];
  const where = subject?.namespace ? ` in ${subject.namespace}` : '';
  return { flaw: 'other subject', subject: subject ? subject.name + where : 'no one' };
}

export const roleAllows = (run: Run, before: number, request: AuthorizerAttributes): boolean =>
  [...rulesGranted(request.user, request.namespace, createLister(run, before))].some(
    (each) => 'rule' in each && ruleAllows(request, each.rule),
  );

const FULL_MATCH = 3;

/** Scores how close a rule is. A matching resource counts for more than a matching verb. */
const matchScore = ({ verbs, resources }: BoundRole): number =>
  (verbs.match === undefined ? 0 : 1) + (resources.match === undefined ? 0 : 2);

function compareRule(
  { rule, binding, subject }: Extract<GrantedRule, { rule: unknown }>,
  request: AuthorizerAttributes,
  rules: number,
): BoundRole {
  const { verbs, apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = rule;
  // Add the API group and resource names to the label, because they can rule out a resource whose name
  // matches.
  const isOtherGroup = !apiGroups.some((group) => group === '*' || group === request.group);
  const limits =
    (isOtherGroup ? ` (${apiGroups.map((group) => group || 'core').join(', ')})` : '') +
    (resourceNames.length > 0 ? ` named ${resourceNames.join(', ')}` : '');
  const targets = [
    ...resources.map((resource) => ({ word: resource + limits, resources: [resource], nonResourceURLs: [] })),
    ...nonResourceURLs.map((url) => ({ word: url, resources: [], nonResourceURLs: [url] })),
  ];
  const { namespace } = binding.metadata;
  const hasNamespace = namespace && [namespace, request.namespace].some((each) => each !== 'default');
  return {
    ...(hasNamespace && {
      namespace: { words: [namespace], match: namespace === request.namespace ? namespace : undefined },
    }),
    flaw: 'other rules',
    role: binding.roleRef.name,
    rules,
    subjects: { words: binding.subjects?.map(({ name }) => name) ?? [], match: subject.name },
    verbs: { words: verbs, match: verbs.find((verb) => verb === request.verb || verb === '*') },
    resources: {
      words: targets.map(({ word }) => word),
      match: targets.find((target) => ruleAllows(request, { ...rule, ...target, verbs: ['*'] }))?.word,
    },
  };
}

const kinds: Readonly<Record<string, string>> = {
  roles: 'Role',
  rolebindings: 'RoleBinding',
  clusterroles: 'ClusterRole',
  clusterrolebindings: 'ClusterRoleBinding',
};

function createLister(run: Run, before: number): ObjectLister {
  const stored = new Map(
    Object.entries(kinds).map(([plural, kind]) => [plural, objectsOf(run, kind, before)]),
  );
  const list = <T extends KubeObject>(_group: string, resource: string, namespace = ''): T[] =>
    (stored.get(resource) ?? []).filter(({ metadata }) => (metadata.namespace ?? '') === namespace) as T[];
  return {
    list,
    lookup: <T extends KubeObject>(group: string, resource: string, namespace: string, name: string) =>
      list<T>(group, resource, namespace).find(({ metadata }) => metadata.name === name),
  };
}
