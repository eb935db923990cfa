/**
 * The objects that the API server creates at startup, such as its own Endpoints and the default FlowSchemas.
 * Source: pkg/controlplane; k8s.io/apiserver/pkg/apis/flowcontrol/bootstrap/default.go.
 */

import type { FlowSchema, PolicyRulesWithSubjects, Subject } from '../../api/generated/flowcontrol-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import { apiServerEndpointSlice, apiServerEndpoints } from '../../api/own-endpoints.ts';
import { RandomStream } from '../../sim/random.ts';
import { builtInResources } from '../discovery/discovery.ts';

const CREATED = '2026-11-23T21:23:06Z';
const automatic = { 'apf.kubernetes.io/autoupdate-spec': 'true' };

function withCreationTime(object: KubeObject): KubeObject {
  const { name, namespace, ...others } = object.metadata;
  return {
    ...object,
    metadata: {
      ...(name && { name }),
      ...(namespace && { namespace }),
      creationTimestamp: CREATED,
      ...others,
    },
  };
}

const statusWith = (type: string, status: string, reason: string, message: string) => ({
  conditions: [{ type, status, lastTransitionTime: CREATED, reason, message }],
});

const serviceCidr = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'ServiceCIDR',
  metadata: { name: 'kubernetes', creationTimestamp: CREATED },
  spec: { cidrs: ['10.96.0.0/12'] },
  status: statusWith('Ready', 'True', '', 'Kubernetes Service CIDR is ready'),
} as KubeObject;

const apiServices = (): KubeObject[] =>
  [...builtInResources().keys()].map((groupVersion) => {
    const [version = '', group = ''] = groupVersion.split('/').reverse();
    return {
      apiVersion: 'apiregistration.k8s.io/v1',
      kind: 'APIService',
      metadata: {
        name: `${version}.${group}`,
        creationTimestamp: CREATED,
        labels: { 'kube-aggregator.kubernetes.io/automanaged': 'onstart' },
      },
      spec: {
        ...(group && { group }),
        version,
        groupPriorityMinimum: group ? 17_800 : 18_000,
        versionPriority: version === 'v1' ? 15 : 30,
      },
      status: statusWith('Available', 'True', 'Local', 'Local APIServices are always available'),
    } as KubeObject;
  });

type Level = readonly [
  name: string,
  shares: number,
  lendablePercent: number,
  queues?: number,
  handSize?: number,
];

const levels: readonly Level[] = [
  ['catch-all', 5, 0],
  ['global-default', 20, 50, 128, 6],
  ['leader-election', 10, 0, 16, 4],
  ['node-high', 40, 25, 64, 6],
  ['system', 30, 33, 64, 6],
  ['workload-high', 40, 50, 128, 6],
  ['workload-low', 100, 90, 128, 6],
];

const priorityLevel = (name: string, spec: object): KubeObject =>
  ({
    apiVersion: 'flowcontrol.apiserver.k8s.io/v1',
    kind: 'PriorityLevelConfiguration',
    metadata: { name, creationTimestamp: CREATED, annotations: automatic },
    spec,
  }) as KubeObject;

const priorityLevels = (): KubeObject[] => [
  priorityLevel('exempt', { type: 'Exempt', exempt: { nominalConcurrencyShares: 0, lendablePercent: 0 } }),
  ...levels.map(([name, nominalConcurrencyShares, lendablePercent, queues, handSize]) => {
    const limitResponse = queues
      ? { type: 'Queue', queuing: { queues, handSize, queueLengthLimit: 50 } }
      : { type: 'Reject' };
    const limited = { nominalConcurrencyShares, lendablePercent, limitResponse };
    return priorityLevel(name, { type: 'Limited', limited });
  }),
];

const groups = (...names: string[]): Subject[] => names.map((name) => ({ kind: 'Group', group: { name } }));
const users = (...names: string[]): Subject[] => names.map((name) => ({ kind: 'User', user: { name } }));
const kubeSystem: Subject = {
  kind: 'ServiceAccount',
  serviceAccount: { namespace: 'kube-system', name: '*' },
};
const everyone = groups('system:unauthenticated', 'system:authenticated');

const everything: Omit<PolicyRulesWithSubjects, 'subjects'> = {
  resourceRules: [
    { verbs: ['*'], apiGroups: ['*'], resources: ['*'], clusterScope: true, namespaces: ['*'] },
  ],
  nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['*'] }],
};

type Schema = readonly [
  name: string,
  level: string,
  precedence: number,
  distinguisher: string,
  subjects: Subject[],
  rules?: Omit<PolicyRulesWithSubjects, 'subjects'>,
];

const leases = (verbs: string[]) => ({
  ...{ verbs, apiGroups: ['coordination.k8s.io'], resources: ['leases'], namespaces: ['*'] },
});

const schemas: readonly Schema[] = [
  ['exempt', 'exempt', 1, '', groups('system:masters')],
  [
    ...(['probes', 'exempt', 2, '', everyone] as const),
    { nonResourceRules: [{ verbs: ['get'], nonResourceURLs: ['/healthz', '/readyz', '/livez'] }] },
  ],
  [
    ...(['system-leader-election', 'leader-election', 100, 'ByUser'] as const),
    [...users('system:kube-controller-manager', 'system:kube-scheduler'), kubeSystem],
    { resourceRules: [leases(['get', 'create', 'update'])] },
  ],
  [
    ...(['system-node-high', 'node-high', 400, 'ByUser', groups('system:nodes')] as const),
    {
      resourceRules: [
        {
          ...{ verbs: ['*'], apiGroups: [''], resources: ['nodes', 'nodes/status'] },
          ...{ clusterScope: true, namespaces: ['*'] },
        },
        leases(['*']),
      ],
    },
  ],
  ['system-nodes', 'system', 500, 'ByUser', groups('system:nodes')],
  ['kube-controller-manager', 'workload-high', 800, 'ByNamespace', users('system:kube-controller-manager')],
  ['kube-scheduler', 'workload-high', 800, 'ByNamespace', users('system:kube-scheduler')],
  ['kube-system-service-accounts', 'workload-high', 900, 'ByNamespace', [kubeSystem]],
  ['service-accounts', 'workload-low', 9_000, 'ByUser', groups('system:serviceaccounts')],
  ['global-default', 'global-default', 9_900, 'ByUser', everyone],
  ['catch-all', 'catch-all', 10_000, 'ByUser', everyone],
];

const flowSchemas = (): FlowSchema[] =>
  schemas.map(([name, level, matchingPrecedence, distinguisher, subjects, rules = everything]) => ({
    apiVersion: 'flowcontrol.apiserver.k8s.io/v1',
    kind: 'FlowSchema',
    metadata: { name, creationTimestamp: CREATED, annotations: automatic },
    spec: {
      priorityLevelConfiguration: { name: level },
      matchingPrecedence,
      ...(distinguisher && { distinguisherMethod: { type: distinguisher } }),
      rules: [{ subjects, ...rules }],
    },
    status: statusWith(
      'Dangling',
      'False',
      'Found',
      `This FlowSchema references the PriorityLevelConfiguration object named "${level}" and it exists`,
    ),
  }));

export function createBootstrapObjects(kind: string, seed: number): readonly KubeObject[] {
  const random = new RandomStream(seed, `${kind} from the start`);
  return withoutUids(kind).map((object) => ({
    ...object,
    metadata: { ...object.metadata, uid: random.uuid() },
  }));
}

function withoutUids(kind: string): readonly KubeObject[] {
  switch (kind) {
    case 'APIService':
      return apiServices();
    case 'Endpoints':
      return [withCreationTime(apiServerEndpoints)];
    case 'EndpointSlice':
      return [withCreationTime(apiServerEndpointSlice)];
    case 'FlowSchema':
      return flowSchemas();
    case 'PriorityLevelConfiguration':
      return priorityLevels();
    case 'ServiceCIDR':
      return [serviceCidr];
    default:
      return [];
  }
}
