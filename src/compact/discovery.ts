export interface Resource {
  /** As in a path. */
  name: string;
  kind: string;
  apiVersion: string;
}

const verbs = [
  ...['create', 'delete', 'get', 'list'],
  ...['patch', 'update', 'watch'],
];

export const resources = [
  ['pods', 'po', 'Pod', 'v1'],
  ['nodes', 'no', 'Node', 'v1'],
  ['replicasets', 'rs', 'ReplicaSet', 'apps/v1'],
].map(([name = '', short, kind = '', apiVersion = '']) => {
  const namespaced = kind !== 'Node';
  const shortNames = [short];
  const categories = namespaced ? ['all'] : [];
  const names = { name, shortNames, categories };
  return { ...names, kind, apiVersion, namespaced };
});

const scale = {
  name: 'replicasets/scale',
  group: 'autoscaling',
  version: 'v1',
  kind: 'Scale',
  namespaced: true,
  verbs: ['get', 'patch'],
};

function listOf(groupVersion: string, ...more: object[]) {
  const own = resources
    .filter(({ apiVersion }) => apiVersion === groupVersion)
    .map((resource) => ({ ...resource, verbs }));
  const kind = 'APIResourceList';
  return { kind, groupVersion, resources: [...own, ...more] };
}

const apps = { groupVersion: 'apps/v1', version: 'v1' };

/** What kubectl asks before its real request, by path. */
export const discovery: Record<string, object> = {
  '/version': {
    major: '1',
    minor: '36',
    gitVersion: 'v1.36.0',
  },
  '/api': { kind: 'APIVersions', versions: ['v1'] },
  '/api/v1': listOf('v1'),
  '/apis': {
    kind: 'APIGroupList',
    groups: [
      {
        name: 'apps',
        versions: [apps],
        preferredVersion: apps,
      },
    ],
  },
  '/apis/apps/v1': listOf('apps/v1', scale),
};
