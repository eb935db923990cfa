/**
 * Writes policy.ts and core-policy.ts of src/plugin-api/authorization/bootstrap-policy/generated: the roles and bindings that kube-apiserver makes when it
 * starts, in the short form that bootstrap-policy.ts reads.
 *
 *     npm run generate:bootstrap-policy -- FOLDER
 *
 * FOLDER holds the source of k8s.io/kubernetes at v1.36.4, as `go mod download` leaves it.
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { KUBERNETES_VERSION } from '../src/api/kubernetes-version.ts';

interface Subject {
  kind: 'User' | 'Group' | 'ServiceAccount';
  name: string;
  namespace?: string;
}
interface Item {
  metadata: { name: string; namespace?: string; labels?: Record<string, string> };
  aggregationRule?: { clusterRoleSelectors: { matchLabels: Record<string, string> }[] };
  rules?: Record<string, string[]>[];
  roleRef: { kind: string; name: string };
  subjects?: Subject[];
}

const [folder] = process.argv.slice(2);
if (!folder) {
  console.error('name the folder of the source: npm run generate:bootstrap-policy -- FOLDER');
  process.exit(2);
}
const data = join(folder, 'plugin/pkg/auth/authorizer/rbac/bootstrappolicy/testdata');
const readItems = (file: string): Item[] => parse(readFileSync(join(data, `${file}.yaml`), 'utf8')).items;
const AGGREGATE = 'rbac.authorization.k8s.io/aggregate-to-';

const lines: string[] = [];
appendRoles('cluster-role');
appendRoles('controller-role');
appendRoles('namespace-role');
write('policy', lines);
write('core-policy', coreLines());

/** Returns only the roles of the cluster's own components, which are enough for a run with no other users. */
function coreLines(): string[] {
  const core = [
    'basic-user',
    'discovery',
    'kube-scheduler',
    'node',
    'public-info-viewer',
    'volume-scheduler',
  ];
  let role = '';
  return lines.filter((line) => {
    if (line.startsWith('= ')) role = line.split(' ')[1] ?? '';
    return core.some((name) => role === `system:${name}`);
  });
}

function write(name: 'policy' | 'core-policy', text: readonly string[]): void {
  const target = new URL(
    `../src/plugin-api/authorization/bootstrap-policy/generated/${name}.ts`,
    import.meta.url,
  );
  const constant = name === 'policy' ? 'policy' : 'corePolicy';
  writeFileSync(
    target,
    `/** Written by scripts/generate-bootstrap-policy.ts from the bootstrap policy of k8s.io/kubernetes v${KUBERNETES_VERSION}; do not edit. Read by bootstrap-policy.ts. */
export const ${constant} = \`${text.join('\n')}\`;
`,
  );
}

/**
 * Appends the roles in a YAML file to `lines`. Each role has a line `= NAME`, one line per rule, and a line
 * `+ NAME SUBJECTS` per binding. After a role's name, `>view` means that it aggregates into `view`, and
 * `<view` that it collects such roles.
 */
function appendRoles(file: string): void {
  const bindings = readItems(`${file}-bindings`);
  for (const { metadata, aggregationRule, rules } of readItems(`${file}s`)) {
    const into = Object.keys(metadata.labels ?? {}).filter((label) => label.startsWith(AGGREGATE));
    const from = aggregationRule?.clusterRoleSelectors.flatMap(({ matchLabels }) => Object.keys(matchLabels));
    const marks = [
      ...into.map((label) => `>${label.slice(AGGREGATE.length)}`),
      ...(from ?? []).map((label) => `<${label.slice(AGGREGATE.length)}`),
    ];
    const where = metadata.namespace ? [metadata.namespace] : [];
    lines.push(['=', metadata.name, ...where, ...marks].join(' '));
    for (const rule of rules ?? []) {
      const { verbs = [], apiGroups = [], resources = [], resourceNames, nonResourceURLs } = rule;
      lines.push(
        nonResourceURLs
          ? `${verbs} ${nonResourceURLs}`
          : [verbs, apiGroups, resources, ...(resourceNames ? [resourceNames] : [])].join(' '),
      );
    }
    for (const binding of bindings) {
      const sameNamespace = binding.metadata.namespace === metadata.namespace;
      if (binding.roleRef.name === metadata.name && sameNamespace)
        lines.push(`+ ${[binding.metadata.name, ...(binding.subjects ?? []).map(formatSubject)].join(' ')}`);
    }
  }
}

function formatSubject({ kind, name, namespace }: Subject): string {
  return kind === 'ServiceAccount' ? `${namespace}/${name}` : `${kind[0]}=${name}`;
}
