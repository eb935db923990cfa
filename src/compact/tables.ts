import type { KubeObject } from './objects.ts';
import type { ReplicaSet } from './replica-set.ts';

export interface List {
  metadata: { resourceVersion: string };
  items: KubeObject[];
}

/** Each column's title, and how to fill in its cell. */
export type Columns = Record<
  string,
  (object: KubeObject) => unknown
>;

export const columnsByKind: Record<string, Columns> = {
  Pod: {
    Status: ({ status }) => status?.phase,
    Node: ({ spec }) => spec?.nodeName ?? '<none>',
  },
  Node: {
    Status: ({ spec }) =>
      spec?.unschedulable
        ? 'Ready,SchedulingDisabled'
        : 'Ready',
  },
  ReplicaSet: {
    Desired: (set) => (set as ReplicaSet).spec.replicas,
  },
};

/** `kubectl get` asks for a Table, and prints its cells. */
export function tableOf(
  found: KubeObject | List,
  columns: Columns = {},
): object {
  const objects = 'items' in found ? found.items : [found];
  const titles = ['Name', ...Object.keys(columns)];
  const { resourceVersion } = found.metadata;
  return {
    apiVersion: 'meta.k8s.io/v1',
    kind: 'Table',
    metadata: { resourceVersion },
    columnDefinitions: titles.map((name) => ({
      name,
      type: 'string',
      format: name === 'Name' ? 'name' : '',
    })),
    rows: objects.map((object) => ({
      object,
      cells: [
        object.metadata.name,
        ...Object.values(columns).map((cell) => cell(object)),
      ],
    })),
  };
}
