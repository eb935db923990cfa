/** A Node as `kubectl get nodes` shows it. Source: pkg/printers/internalversion/printers.go `printNode`. */

import type { Node } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { ageColumn, column, nameColumn, table, wideColumn } from '../columns.ts';

const ROLE = 'node-role.kubernetes.io/';

export const nodeTable = table<Node>(
  nameColumn,
  column('Status', nodeStatus),
  column('Roles', roles),
  ageColumn,
  column('Version', ({ status }) => status?.nodeInfo?.kubeletVersion ?? ''),
  wideColumn('Internal-IP', (node) => address(node, 'InternalIP')),
  wideColumn('External-IP', (node) => address(node, 'ExternalIP')),
  wideColumn('OS-Image', ({ status }) => status?.nodeInfo?.osImage || '<unknown>'),
  wideColumn('Kernel-Version', kernel),
  wideColumn('Container-Runtime', ({ status }) => status?.nodeInfo?.containerRuntimeVersion || '<unknown>'),
);

function kernel({ status }: DeepReadonly<Node>): string {
  const { kernelVersion, architecture } = status?.nodeInfo ?? {};
  return `${kernelVersion || '<unknown>'}${architecture ? ` (${architecture})` : ''}`;
}

function nodeStatus({ spec, status }: DeepReadonly<Node>): string {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  const word = ready ? (ready.status === 'True' ? 'Ready' : 'NotReady') : 'Unknown';
  return spec?.unschedulable ? `${word},SchedulingDisabled` : word;
}

function roles({ metadata }: DeepReadonly<Node>): string {
  const names = new Set<string>();
  for (const [key, value] of Object.entries(metadata.labels ?? {})) {
    if (key.startsWith(ROLE) && key.length > ROLE.length) names.add(key.slice(ROLE.length));
    else if (key === 'kubernetes.io/role' && value !== '') names.add(value);
  }
  return [...names].sort().join(',') || '<none>';
}

const address = ({ status }: DeepReadonly<Node>, type: string): string =>
  status?.addresses?.find((entry) => entry.type === type)?.address ?? '<none>';
