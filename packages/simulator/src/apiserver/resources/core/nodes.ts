import type { Node } from '../../../api/generated/core-v1.ts';
import { deepCopy } from '../../../api/object.ts';
import type { Resource } from '../../resource.ts';

const loadValidation = () => import('../../validation/node.ts');

/**
 * The Node resource. etcd stores Nodes under `minions`, which was their name before Kubernetes 1.0.
 * Source: pkg/registry/core/node.
 */
export const nodes: Resource<Node> = {
  group: '',
  version: 'v1',
  resource: 'nodes',
  kind: 'Node',
  singular: 'node',
  shortNames: ['no'],
  namespaced: false,
  storagePrefix: 'minions',
  canonicalize: (draft) => {
    draft.spec ??= {};
    draft.status ??= {};
    // The kubelet's configuration can't be set through the API.
    delete draft.spec.configSource;
    delete draft.status.config;
    draft.status.daemonEndpoints ??= { kubeletEndpoint: { Port: 0 } };
    draft.status.nodeInfo ??= { ...noNodeInfo };
  },
  defaults: ({ spec = {}, status }) => {
    // Older clients only know podCIDR, so it wins if podCIDR and podCIDRs disagree.
    if (spec.podCIDR && spec.podCIDR !== spec.podCIDRs?.[0]) spec.podCIDRs = [spec.podCIDR];
    if (spec.podCIDRs?.[0]) spec.podCIDR = spec.podCIDRs[0];
    if (status?.capacity && !status.allocatable) status.allocatable = { ...status.capacity };
  },
  prepareForUpdate: (draft, old) => {
    draft.status = deepCopy<NonNullable<Node['status']>>(old.status ?? {});
  },
  loadValidation,
  fieldNames: ['spec.unschedulable'],
  fields: ({ spec }) => ({ 'spec.unschedulable': String(spec?.unschedulable ?? false) }),
  loadTable: async () => (await import('./node-table.ts')).nodeTable,
  subresources: {
    proxy: { loadWhole: async () => ({ connect: (await import('../pods/proxying.ts')).proxyToNode }) },
    status: {
      update: {
        prepareForUpdate: (draft, old) => {
          draft.spec = deepCopy<NonNullable<Node['spec']>>(old.spec ?? {});
        },
        loadValidation: async () => (await loadValidation()).status,
      },
    },
  },
};

/** The empty nodeInfo that a Node has until its kubelet reports one. */
const noNodeInfo: NonNullable<NonNullable<Node['status']>['nodeInfo']> = {
  machineID: '',
  systemUUID: '',
  bootID: '',
  kernelVersion: '',
  osImage: '',
  containerRuntimeVersion: '',
  kubeletVersion: '',
  kubeProxyVersion: '',
  operatingSystem: '',
  architecture: '',
};
