/**
 * The control plane's static Pods. They have kubeadm's flags, but only one probe each, and no mounts for public CAs.
 * Source: cmd/kubeadm/app/phases/{controlplane,etcd}, 1.36.4.
 */

import { apiServerAddress } from '../../api/client/client.ts';
import type { HTTPGetAction, Pod } from '../../api/generated/core-v1.ts';
import { KUBERNETES_VERSION } from '../../api/kubernetes-version.ts';
import { LOOPBACK } from '../../linux/network.ts';

/** Where the control plane runs. */
export interface ControlPlaneLayout {
  /** The name of the control plane node. */
  readonly controlPlane: string;
  /** The names of etcd's dedicated machines. Empty if etcd runs as a static Pod. */
  readonly etcdMachines: readonly string[];
}

export const VERSION: string = `v${KUBERNETES_VERSION}`;
export const PKI = '/etc/kubernetes/pki';
export const [CONTROL_PLANE_ADDRESS = '', API_PORT = ''] = apiServerAddress.split(':');

export const images = {
  etcd: 'registry.k8s.io/etcd:3.6.8-0',
  'kube-apiserver': `registry.k8s.io/kube-apiserver:${VERSION}`,
  'kube-controller-manager': `registry.k8s.io/kube-controller-manager:${VERSION}`,
  'kube-scheduler': `registry.k8s.io/kube-scheduler:${VERSION}`,
  'kube-proxy': `registry.k8s.io/kube-proxy:${VERSION}`,
  coredns: 'registry.k8s.io/coredns/coredns:v1.14.2',
} as const;

export type SystemComponent = keyof typeof images;

interface StaticPodConfig {
  /** The command-line flags, separated by white space. */
  readonly flags: string;
  readonly requests: Record<string, string>;
  readonly probe: HTTPGetAction & { readonly port: number };
  /** Maps each volume's name to its path, which is the same on the node and in the container. */
  readonly mounts: Record<string, string>;
}

const etcd = (name: string): StaticPodConfig => ({
  flags: `--advertise-client-urls=https://${CONTROL_PLANE_ADDRESS}:2379 --cert-file=${PKI}/etcd/server.crt
    --client-cert-auth=true --data-dir=/var/lib/etcd --feature-gates=InitialCorruptCheck=true
    --initial-advertise-peer-urls=https://${CONTROL_PLANE_ADDRESS}:2380
    --initial-cluster=${name}=https://${CONTROL_PLANE_ADDRESS}:2380 --key-file=${PKI}/etcd/server.key
    --listen-client-urls=https://127.0.0.1:2379,https://${CONTROL_PLANE_ADDRESS}:2379
    --listen-metrics-urls=http://127.0.0.1:2381 --listen-peer-urls=https://${CONTROL_PLANE_ADDRESS}:2380 --name=${name}
    --peer-cert-file=${PKI}/etcd/peer.crt --peer-client-cert-auth=true --peer-key-file=${PKI}/etcd/peer.key
    --peer-trusted-ca-file=${PKI}/etcd/ca.crt --snapshot-count=10000 --trusted-ca-file=${PKI}/etcd/ca.crt
    --watch-progress-notify-interval=5s`,
  requests: { cpu: '100m', memory: '100Mi' },
  probe: { host: LOOPBACK, port: 2381, path: '/livez', scheme: 'HTTP' },
  mounts: { 'etcd-certs': `${PKI}/etcd`, 'etcd-data': '/var/lib/etcd' },
});

const apiServer = (etcdHosts: readonly string[]): StaticPodConfig => ({
  flags: `--advertise-address=${CONTROL_PLANE_ADDRESS} --allow-privileged=true --authorization-mode=Node,RBAC
    --client-ca-file=${PKI}/ca.crt --enable-admission-plugins=NodeRestriction --enable-bootstrap-token-auth=true
    --etcd-cafile=${PKI}/etcd/ca.crt --etcd-certfile=${PKI}/apiserver-etcd-client.crt
    --etcd-keyfile=${PKI}/apiserver-etcd-client.key --etcd-servers=${etcdHosts.map((host) => `https://${host}:2379`)}
    --kubelet-client-certificate=${PKI}/apiserver-kubelet-client.crt --kubelet-client-key=${PKI}/apiserver-kubelet-client.key
    --kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname --proxy-client-cert-file=${PKI}/front-proxy-client.crt
    --proxy-client-key-file=${PKI}/front-proxy-client.key --requestheader-allowed-names=front-proxy-client
    --requestheader-client-ca-file=${PKI}/front-proxy-ca.crt --requestheader-extra-headers-prefix=X-Remote-Extra-
    --requestheader-group-headers=X-Remote-Group --requestheader-username-headers=X-Remote-User --secure-port=${API_PORT}
    --service-account-issuer=https://kubernetes.default.svc.cluster.local --service-account-key-file=${PKI}/sa.pub
    --service-account-signing-key-file=${PKI}/sa.key --service-cluster-ip-range=10.96.0.0/12
    --tls-cert-file=${PKI}/apiserver.crt --tls-private-key-file=${PKI}/apiserver.key`,
  requests: { cpu: '250m' },
  probe: { port: Number(API_PORT), path: '/livez', scheme: 'HTTPS' },
  mounts: { 'k8s-certs': PKI },
});

const MANAGER_CONF = '/etc/kubernetes/controller-manager.conf';
const controllerManager: StaticPodConfig = {
  flags: `--allocate-node-cidrs=true --authentication-kubeconfig=${MANAGER_CONF} --authorization-kubeconfig=${MANAGER_CONF}
    --bind-address=127.0.0.1 --client-ca-file=${PKI}/ca.crt --cluster-cidr=10.244.0.0/16 --cluster-name=kubernetes
    --cluster-signing-cert-file=${PKI}/ca.crt --cluster-signing-key-file=${PKI}/ca.key
    --controllers=*,bootstrapsigner,tokencleaner --kubeconfig=${MANAGER_CONF} --leader-elect=true
    --requestheader-client-ca-file=${PKI}/front-proxy-ca.crt --root-ca-file=${PKI}/ca.crt
    --service-account-private-key-file=${PKI}/sa.key --service-cluster-ip-range=10.96.0.0/12
    --use-service-account-credentials=true`,
  requests: { cpu: '200m' },
  probe: { host: LOOPBACK, port: 10_257, path: '/healthz', scheme: 'HTTPS' },
  mounts: { 'k8s-certs': PKI, kubeconfig: MANAGER_CONF },
};

const SCHEDULER_CONF = '/etc/kubernetes/scheduler.conf';
const scheduler: StaticPodConfig = {
  flags: `--authentication-kubeconfig=${SCHEDULER_CONF} --authorization-kubeconfig=${SCHEDULER_CONF}
    --bind-address=127.0.0.1 --kubeconfig=${SCHEDULER_CONF} --leader-elect=true`,
  requests: { cpu: '100m' },
  probe: { host: LOOPBACK, port: 10_259, path: '/livez', scheme: 'HTTPS' },
  mounts: { kubeconfig: SCHEDULER_CONF },
};

export function buildManifests({
  controlPlane,
  etcdMachines,
}: ControlPlaneLayout): ReadonlyMap<SystemComponent, Pod> {
  const isLocal = etcdMachines.length === 0;
  const configs: (readonly [SystemComponent, StaticPodConfig])[] = [
    ...(isLocal ? [['etcd', etcd(controlPlane)] as const] : []),
    ['kube-apiserver', apiServer(isLocal ? ['127.0.0.1'] : etcdMachines)],
    ['kube-controller-manager', controllerManager],
    ['kube-scheduler', scheduler],
  ];
  return new Map(configs.map(([name, config]) => [name, buildStaticPod(name, config)]));
}

function buildStaticPod(name: SystemComponent, { flags, requests, probe, mounts }: StaticPodConfig): Pod {
  const volumes = Object.entries(mounts);
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'kube-system', labels: { component: name, tier: 'control-plane' } },
    spec: {
      containers: [
        {
          name,
          image: images[name],
          imagePullPolicy: 'IfNotPresent',
          command: [name, ...flags.split(/\s+/)],
          ports: [{ name: 'probe-port', containerPort: probe.port, protocol: 'TCP' }],
          livenessProbe: {
            httpGet: { ...probe, port: 'probe-port' },
            failureThreshold: 8,
            initialDelaySeconds: 10,
            periodSeconds: 10,
            timeoutSeconds: 15,
          },
          resources: { requests },
          volumeMounts: volumes.map(([volume, mountPath]) => ({
            name: volume,
            mountPath,
            ...(name !== 'etcd' && { readOnly: true }),
          })),
        },
      ],
      hostNetwork: true,
      priority: 2_000_001_000,
      priorityClassName: 'system-node-critical',
      securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
      volumes: volumes.map(([volume, path]) => ({
        name: volume,
        hostPath: { path, type: path.endsWith('.conf') ? 'FileOrCreate' : 'DirectoryOrCreate' },
      })),
    },
    status: {},
  };
}
