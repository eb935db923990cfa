/** `kubectl describe` for roles and their bindings. Source: k8s.io/kubectl/pkg/describe/describe.go and util/rbac. */

import { sortByKey } from '../../api/sorted-keys.ts';
import type { PolicyRule, Role, RoleBinding } from '../../api/types/rbac-v1.ts';
import type { ObjectDescription } from './describer.ts';

interface Row {
  readonly group: string;
  readonly resource: string;
  readonly url: string;
  readonly name: string;
  readonly verbs: string[];
}

export function describeRole(description: ObjectDescription): void {
  const { rules } = description.object as Role;
  description.line('Name', description.object.metadata.name);
  description.writeLabelsAndAnnotations();
  description.text.line(0, 'PolicyRule:');
  const rows = rowsOf(rules ?? []).map(({ group, resource, url, name, verbs }) => {
    return [withGroup(resource, group), `[${url}]`, `[${name}]`, `[${verbs.join(' ')}]`];
  });
  description.text.table(1, ['Resources', 'Non-Resource URLs', 'Resource Names', 'Verbs'], rows);
}

/** Makes one row for each resource, name or URL, with all the verbs that are allowed on it. */
function rowsOf(rules: readonly PolicyRule[]): Row[] {
  const rows = new Map<string, Row>();
  const add = (row: Omit<Row, 'verbs'>, verb: string): void => {
    const key = `${row.group}\t${row.resource}\t${row.url}\t${row.name}`;
    const { verbs } = rows.get(key) ?? { verbs: [] as string[] };
    if (!verbs.includes(verb)) verbs.push(verb);
    rows.set(key, { ...row, verbs });
  };
  for (const { verbs, apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } of rules)
    for (const verb of verbs) {
      for (const group of apiGroups)
        for (const resource of resources)
          for (const name of resourceNames.length > 0 ? resourceNames : [''])
            add({ group, resource, url: '', name }, verb);
      for (const url of nonResourceURLs) add({ group: '', resource: '', url, name: '' }, verb);
    }
  // kubectl sorts the rules by their printed form, including the brackets.
  const order = ({ verbs, group, resource, name, url }: Row): string =>
    `[${verbs.join(' ')}],[${group}],[${resource}],[${name}],[${url}]`;
  return sortByKey(rows.values(), order);
}

/** Inserts the API group after the resource's name, as in `deployments.apps/scale`. */
function withGroup(resource: string, group: string): string {
  const [name, subresource] = resource.split(/\/(.*)/);
  return `${name}${group && `.${group}`}${subresource === undefined ? '' : `/${subresource}`}`;
}

export function describeRoleBinding(description: ObjectDescription): void {
  const { text } = description;
  const { metadata, roleRef, subjects = [] } = description.object as RoleBinding;
  description.line('Name', metadata.name);
  description.writeLabelsAndAnnotations();
  text.section(0, 'Role', { Kind: roleRef.kind, Name: roleRef.name });
  text.line(0, 'Subjects:');
  const rows = subjects.map(({ kind, name, namespace = '' }) => [kind, name, namespace]);
  text.table(1, ['Kind', 'Name', 'Namespace'], rows);
}
