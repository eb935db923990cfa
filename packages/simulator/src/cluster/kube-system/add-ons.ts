/** The objects that kubeadm creates in kube-system. Source: cmd/kubeadm/app/phases/{addons,uploadconfig}, 1.36.4. */
import { apiServerAddress } from '../../api/client/client.ts';
import { toYaml } from '../../api/encoding/yaml.ts';
import { DNS_SERVER } from '../../linux/network.ts';
import { images, PKI, VERSION } from './manifests.ts';
import { kubeletConfiguration } from './node-files.ts';

export const NAMESPACE = 'kube-system';
export const DNS_REPLICAS = 2;

export const COREFILE = `.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30 {
       disable success cluster.local
       disable denial cluster.local
    }
    loop
    reload
    loadbalance
}
`;

export const PROXY_CONFIG: string = toYaml({
  apiVersion: 'kubeproxy.config.k8s.io/v1alpha1',
  kind: 'KubeProxyConfiguration',
  clientConnection: { kubeconfig: '/var/lib/kube-proxy/kubeconfig.conf' },
  clusterCIDR: '10.244.0.0/16',
  iptables: { minSyncPeriod: '1s' },
  mode: 'iptables',
});

const SERVICE_ACCOUNT_DIR = '/var/run/secrets/kubernetes.io/serviceaccount';
const proxyKubeconfig = {
  apiVersion: 'v1',
  kind: 'Config',
  clusters: [
    {
      name: 'default',
      cluster: {
        'certificate-authority': `${SERVICE_ACCOUNT_DIR}/ca.crt`,
        server: `https://${apiServerAddress}`,
      },
    },
  ],
  contexts: [{ name: 'default', context: { cluster: 'default', namespace: 'default', user: 'default' } }],
  'current-context': 'default',
  users: [{ name: 'default', user: { tokenFile: `${SERVICE_ACCOUNT_DIR}/token` } }],
};

const clusterConfiguration = {
  apiVersion: 'kubeadm.k8s.io/v1beta4',
  kind: 'ClusterConfiguration',
  certificatesDir: PKI,
  clusterName: 'kubernetes',
  imageRepository: 'registry.k8s.io',
  kubernetesVersion: VERSION,
  networking: { dnsDomain: 'cluster.local', podSubnet: '10.244.0.0/16', serviceSubnet: '10.96.0.0/12' },
};

const dnsLabels = { 'k8s-app': 'kube-dns' };
const dnsPorts = [
  { name: 'dns', port: 53, protocol: 'UDP' },
  { name: 'dns-tcp', port: 53, protocol: 'TCP' },
  { name: 'metrics', port: 9153, protocol: 'TCP' },
];
const onLinux = { 'kubernetes.io/os': 'linux' };

const coreDns = {
  priorityClassName: 'system-cluster-critical',
  serviceAccountName: 'coredns',
  tolerations: [
    { key: 'CriticalAddonsOnly', operator: 'Exists' },
    { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' },
  ],
  nodeSelector: onLinux,
  dnsPolicy: 'Default',
  containers: [
    {
      name: 'coredns',
      image: images.coredns,
      args: ['-conf', '/etc/coredns/Corefile'],
      ports: dnsPorts.map(({ port, ...rest }) => ({ ...rest, containerPort: port })),
      resources: { limits: { memory: '170Mi' }, requests: { cpu: '100m', memory: '70Mi' } },
      readinessProbe: { httpGet: { path: '/ready', port: 8181 } },
      volumeMounts: [{ name: 'config-volume', mountPath: '/etc/coredns', readOnly: true }],
    },
  ],
  volumes: [
    { name: 'config-volume', configMap: { name: 'coredns', items: [{ key: 'Corefile', path: 'Corefile' }] } },
  ],
};

const proxyLabels = { 'k8s-app': 'kube-proxy' };
const kubeProxy = {
  priorityClassName: 'system-node-critical',
  serviceAccountName: 'kube-proxy',
  tolerations: [{ operator: 'Exists' }],
  nodeSelector: onLinux,
  hostNetwork: true,
  containers: [
    {
      name: 'kube-proxy',
      image: images['kube-proxy'],
      command: [
        '/usr/local/bin/kube-proxy',
        '--config=/var/lib/kube-proxy/config.conf',
        '--hostname-override=$(NODE_NAME)',
      ],
      env: [{ name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
      securityContext: { privileged: true },
      volumeMounts: [{ name: 'kube-proxy', mountPath: '/var/lib/kube-proxy' }],
    },
  ],
  volumes: [{ name: 'kube-proxy', configMap: { name: 'kube-proxy' } }],
};

type Labels = Readonly<Record<string, string>>;
type CreateRequest = readonly [path: string, object: object];

function createRequest(kind: string, name: string, fields: object, labels?: Labels): CreateRequest {
  const isCore = !['Deployment', 'DaemonSet'].includes(kind);
  const apiVersion = isCore ? 'v1' : 'apps/v1';
  return [
    `/${isCore ? 'api' : 'apis'}/${apiVersion}/namespaces/${NAMESPACE}/${kind.toLowerCase()}s`,
    { apiVersion, kind, metadata: { name, namespace: NAMESPACE, ...(labels && { labels }) }, ...fields },
  ];
}

const workload = (labels: Labels, spec: object, more: object = {}): object => ({
  spec: { ...more, selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
});

/** Builds the objects for kube-system, each with the API path to POST it to. */
export const addOns = (): CreateRequest[] => [
  createRequest('ConfigMap', 'kubeadm-config', {
    data: { ClusterConfiguration: toYaml(clusterConfiguration) },
  }),
  createRequest('ConfigMap', 'kubelet-config', { data: { kubelet: toYaml(kubeletConfiguration) } }),
  createRequest('ConfigMap', 'coredns', { data: { Corefile: COREFILE } }),
  createRequest(
    'ConfigMap',
    'kube-proxy',
    { data: { 'config.conf': PROXY_CONFIG, 'kubeconfig.conf': toYaml(proxyKubeconfig) } },
    { app: 'kube-proxy' },
  ),
  createRequest('ServiceAccount', 'coredns', {}),
  createRequest('ServiceAccount', 'kube-proxy', {}),
  createRequest(
    'Service',
    'kube-dns',
    { spec: { clusterIP: DNS_SERVER, ports: dnsPorts, selector: dnsLabels } },
    { ...dnsLabels, 'kubernetes.io/cluster-service': 'true', 'kubernetes.io/name': 'CoreDNS' },
  ),
  createRequest(
    'Deployment',
    'coredns',
    workload(dnsLabels, coreDns, {
      replicas: DNS_REPLICAS,
      strategy: { rollingUpdate: { maxUnavailable: 1 } },
    }),
    dnsLabels,
  ),
  createRequest('DaemonSet', 'kube-proxy', workload(proxyLabels, kubeProxy), proxyLabels),
];
