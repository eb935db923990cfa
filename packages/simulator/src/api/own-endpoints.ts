/** The `kubernetes` Service's endpoint, the API server. Source: pkg/controlplane/reconcilers. */
import type { EndpointSlice } from './generated/discovery-v1.ts';
import type { Endpoints } from './generated/endpoints-v1.ts';

const ADDRESS = '172.18.0.2';

export const apiServerEndpoints: Endpoints = {
  apiVersion: 'v1',
  kind: 'Endpoints',
  metadata: {
    name: 'kubernetes',
    namespace: 'default',
    labels: { 'endpointslice.kubernetes.io/skip-mirror': 'true' },
  },
  subsets: [{ addresses: [{ ip: ADDRESS }], ports: [{ name: 'https', port: 6443, protocol: 'TCP' }] }],
};

export const apiServerEndpointSlice: EndpointSlice = {
  apiVersion: 'discovery.k8s.io/v1',
  kind: 'EndpointSlice',
  metadata: {
    name: 'kubernetes',
    namespace: 'default',
    labels: { 'kubernetes.io/service-name': 'kubernetes' },
  },
  addressType: 'IPv4',
  endpoints: [{ addresses: [ADDRESS], conditions: { ready: true } }],
  ports: [{ name: 'https', protocol: 'TCP', port: 6443 }],
};
