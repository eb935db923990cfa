/** The files that kubeadm writes on a node. Source: cmd/kubeadm/app/phases/{certs,kubeconfig,kubelet}, 1.36.4. */
import { apiServerAddress } from '../../api/client/client.ts';
import { toYaml } from '../../api/encoding/yaml.ts';
import { nodeFiles } from '../../containerd/node/node-files.ts';
import { type Node, nodeNameOf } from '../../containerd/tasks/task.ts';
import { file, makeDirectories, place } from '../../linux/files.ts';
import { DNS_SERVER } from '../../linux/network.ts';
import { memoized } from '../../sim/memoized.ts';
import { buildManifests, type ControlPlaneLayout, PKI } from './manifests.ts';

export const MANIFESTS = '/etc/kubernetes/manifests';
export const KUBELET_PROGRAM = '/usr/bin/kubelet';
export const RUNTIME_ENDPOINT = 'unix:///var/run/containerd/containerd.sock';
/** A placeholder for all of etcd's data. The path is relative to etcd's data directory. */
export const ETCD_DATABASE = 'member/snap/db';
const KUBELET_CLIENT = '/var/lib/kubelet/pki/kubelet-client-current.pem';

export const kubeletConfiguration = {
  apiVersion: 'kubelet.config.k8s.io/v1beta1',
  kind: 'KubeletConfiguration',
  authentication: {
    anonymous: { enabled: false },
    webhook: { enabled: true },
    x509: { clientCAFile: `${PKI}/ca.crt` },
  },
  authorization: { mode: 'Webhook' },
  cgroupDriver: 'systemd',
  clusterDNS: [DNS_SERVER],
  clusterDomain: 'cluster.local',
  containerRuntimeEndpoint: RUNTIME_ENDPOINT,
  healthzBindAddress: '127.0.0.1',
  healthzPort: 10_248,
  rotateCertificates: true,
  singleProcessOOMKill: false,
  staticPodPath: MANIFESTS,
};

const DROP_IN = `[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=${KUBELET_PROGRAM} $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`;

/** The names of the key pairs in /etc/kubernetes/pki. Each has a `.crt` file and a `.key` file. */
const keyPairs =
  'ca apiserver apiserver-etcd-client apiserver-kubelet-client front-proxy-ca front-proxy-client etcd/ca etcd/healthcheck-client etcd/peer etcd/server';

/**
 * Returns placeholder PEM text, because real keys take too long to generate. The text includes `name`, so
 * that a component can tell whether it was given the right file.
 */
export function pemText(name: string): string {
  const label = name.endsWith('.key') ? 'PRIVATE KEY' : name.endsWith('.pub') ? 'PUBLIC KEY' : 'CERTIFICATE';
  return `-----BEGIN ${label}-----\nThe contents of ${name} aren't simulated.\n-----END ${label}-----\n`;
}

/** Extracts the name from a placeholder that `pemText` created. Returns undefined for any other text. */
export const pemName = (text: string): string | undefined => /^The contents of (\S+) aren't/m.exec(text)?.[1];

const OMITTED = 'DATA+OMITTED';

function kubeconfigText(user: string, credentials: object): string {
  const name = `${user}@kubernetes`;
  const cluster = { 'certificate-authority-data': OMITTED, server: `https://${apiServerAddress}` };
  return toYaml({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'kubernetes', cluster }],
    contexts: [{ name, context: { cluster: 'kubernetes', user } }],
    'current-context': name,
    users: [{ name: user, user: credentials }],
  });
}

type Files = ReadonlyMap<string, string>;

/** Returns the files that kubeadm writes on a node, as a map from path to text. */
export const kubeadmFilesOf = (nodeName: string, layout: ControlPlaneLayout): Files =>
  buildFilesCached(JSON.stringify([nodeName, layout]));

const buildFilesCached: (key: string) => Files = memoized((key) =>
  buildFiles(...(JSON.parse(key) as [string, ControlPlaneLayout])),
);

function buildFiles(nodeName: string, layout: ControlPlaneLayout): Files {
  const kubelet = { 'client-certificate': KUBELET_CLIENT, 'client-key': KUBELET_CLIENT };
  const files = new Map([
    ['/etc/default/kubelet', 'KUBELET_EXTRA_ARGS=\n'],
    ['/etc/kubernetes/kubelet.conf', kubeconfigText(`system:node:${nodeName}`, kubelet)],
    [`${PKI}/ca.crt`, pemText('ca.crt')],
    ['/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf', DROP_IN],
    ['/var/lib/kubelet/config.yaml', toYaml(kubeletConfiguration)],
    [KUBELET_CLIENT, pemText('kubelet-client-current.pem')],
  ]);
  if (nodeName !== layout.controlPlane) return files;
  const pairs = keyPairs.split(' ').flatMap((name) => [`${name}.crt`, `${name}.key`]);
  for (const name of [...pairs, 'sa.key', 'sa.pub']) files.set(`${PKI}/${name}`, pemText(name));
  const users = {
    admin: 'kubernetes-admin',
    'controller-manager': 'system:kube-controller-manager',
    scheduler: 'system:kube-scheduler',
  };
  const embedded = { 'client-certificate-data': OMITTED, 'client-key-data': OMITTED };
  for (const [name, user] of Object.entries(users))
    files.set(`/etc/kubernetes/${name}.conf`, kubeconfigText(user, embedded));
  for (const [name, pod] of buildManifests(layout)) files.set(`${MANIFESTS}/${name}.yaml`, toYaml(pod));
  if (layout.etcdMachines.length === 0)
    files.set(`/var/lib/etcd/${ETCD_DATABASE}`, "The contents of etcd's files aren't simulated.\n");
  return files;
}

export function writeKubeadmFiles(node: Node, layout: ControlPlaneLayout): void {
  const disk = nodeFiles(node);
  makeDirectories(disk, MANIFESTS);
  for (const [path, text] of kubeadmFilesOf(nodeNameOf(node), layout))
    place(disk, path, file(text, /^\/etc\/kubernetes.*\.(conf|key|yaml)$/.test(path) ? 0o600 : 0o644));
}
