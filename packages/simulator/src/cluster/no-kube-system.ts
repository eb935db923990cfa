/**
 * A note for the kubectl prompt. Without the `kubeSystem` option, kube-system has no Pods, which looks
 * broken.
 */

export const NO_KUBE_SYSTEM =
  "In this cluster, the control plane, CoreDNS and kube-proxy run without Pods. The Playground's cluster has them in kube-system.";

const READS_WORKLOADS =
  /\b(logs|(get|describe)\b.*[ ,](all|po|pods?|deploy|deployments?|ds|daemonsets?))(?=$|[ ,/;|])/;
const IN_KUBE_SYSTEM = /(^| )(-A|--all-namespaces|(-n|--namespace)[ =]?kube-system)(?=$|[ ;|])/;
const READS_ADD_ON = /\b(get|describe|edit)\b.*\b(coredns|kube-dns|kube-proxy)\b/;

/** Whether a command looks for something that kubeadm installs, such as `get pods -n kube-system`. */
export const looksAtKubeSystem = (line: string): boolean =>
  (IN_KUBE_SYSTEM.test(line) && (READS_WORKLOADS.test(line) || READS_ADD_ON.test(line))) ||
  line.includes('/etc/kubernetes');
