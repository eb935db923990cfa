/** Generates fake output of `kubectl get nodes,pods -A -o yaml`. */
import { toYaml } from '@one-pod/simulator/api/encoding/yaml.ts';

const APPS = ['checkout', 'payments', 'frontend', 'search', 'redis', 'kafka', 'worker', 'ingress'];
const nodeName = (at: number): string => `ip-10-0-${at % 3}-${101 + at}.ec2.internal`;

function node(at: number): object {
  const labels = {
    'topology.kubernetes.io/zone': `us-east-1${'abc'[at % 3]}`,
    'node.kubernetes.io/instance-type': at % 2 ? 'm5.xlarge' : 'c5.2xlarge',
  };
  const allocatable = { cpu: at % 2 ? '3920m' : '7910m', memory: '15Gi', pods: '58' };
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name: nodeName(at), labels },
    status: { allocatable },
  };
}

function pod(at: number, nodes: number, apps: number): object {
  const index = at % apps;
  const app = at < nodes ? 'agent' : `${APPS[index % APPS.length]}${Math.floor(index / APPS.length) || ''}`;
  const owner = at < nodes ? { kind: 'DaemonSet', name: app } : { kind: 'ReplicaSet', name: `${app}-5d8f7c` };
  const size = at < nodes ? 1 : 1 + (index % 3);
  const env = Array.from({ length: 30 }, (_, n) => ({ name: `SETTING_${n}`, value: 'private' }));
  const resources = { requests: { cpu: `${80 * size}m`, memory: `${300 * size}Mi` } };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: `${owner.name}-${at}`,
      namespace: 'shop',
      annotations: { note: 'private' },
      labels: { 'app.kubernetes.io/name': app, 'pod-template-hash': '5d8f7c' },
      ownerReferences: [{ apiVersion: 'apps/v1', controller: true, ...owner }],
    },
    spec: {
      nodeName: nodeName(at % nodes),
      containers: [{ name: app, image: 'private', args: ['private'], env, resources }],
      volumes: [{ name: 'data', secret: { secretName: 'private' } }],
    },
    status: { phase: 'Running' },
  };
}

/**
 * Returns the YAML for this many nodes and Pods. The first Pods belong to a DaemonSet, one for each node.
 * Fields that scheduling doesn't need have the value "private", so tests can check that they're removed.
 */
export function cloudExport(nodes: number, pods: number): string {
  const apps = Math.max(APPS.length, Math.floor(pods / 10));
  const items = [
    ...Array.from({ length: nodes }, (_, at) => node(at)),
    ...Array.from({ length: pods }, (_, at) => pod(at, nodes, apps)),
  ];
  return toYaml({ apiVersion: 'v1', items, kind: 'List' });
}
