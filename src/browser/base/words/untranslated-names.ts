/** Kubernetes' names, which a browser's translation should leave alone. */

const kinds =
  'Pod|Service|Deployment|ReplicaSet|StatefulSet|DaemonSet|CronJob|Job|ConfigMap|Secret|ServiceAccount|EndpointSlice|Lease|Ingress';
const programs =
  'kubectl|kubelets?|kubeadm|kubeconfig|kube-[a-z-]*[a-z]|etcd|containerd|runc|nginx|node-\\d+';
export const untranslatedNames = new RegExp(
  `(?<![\\w./-])(?:(?:${kinds})s?|${programs}|Kubernetes|CoreDNS)(?![\\w/-])`,
  'g',
);
