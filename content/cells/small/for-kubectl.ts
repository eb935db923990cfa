import type { KubeObject } from './objects.ts';

interface List {
  metadata: { resourceVersion: string };
  items: KubeObject[];
}

const verbs = 'create delete get list update watch'.split(' ');
const pods = { name: 'pods', shortNames: ['po'], verbs };
const nodes = { name: 'nodes', shortNames: ['no'], verbs };

/** kubectl first asks which kinds of objects there are. */
export const discovery: Record<string, object> = {
  '/api': { kind: 'APIVersions', versions: ['v1'] },
  '/apis': { kind: 'APIGroupList', groups: [] },
  '/api/v1': {
    kind: 'APIResourceList',
    groupVersion: 'v1',
    resources: [
      { ...pods, kind: 'Pod', namespaced: true },
      { ...nodes, kind: 'Node', namespaced: false },
    ],
  },
};

/** `kubectl get` asks for a Table, and prints its cells. */
export function present(
  found: KubeObject | List,
  request: Request,
): object {
  const accept = request.headers.get('Accept');
  if (!accept?.includes('as=Table')) return found;
  const objects = 'items' in found ? found.items : [found];
  const columns = request.url.includes('/pods')
    ? ['Name', 'Status', 'Node']
    : ['Name'];
  return {
    apiVersion: 'meta.k8s.io/v1',
    kind: 'Table',
    metadata: {
      resourceVersion: found.metadata.resourceVersion,
    },
    columnDefinitions: columns.map((name) => ({ name })),
    rows: objects.map((object) => {
      const { metadata, status, spec } = object;
      const node = spec?.nodeName ?? '<none>';
      const cells = [metadata.name, status?.phase, node];
      return { object, cells: cells.slice(0, columns.length) };
    }),
  };
}
