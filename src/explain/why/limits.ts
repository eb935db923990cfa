/** The general caveats about the answers of `one-pod why`, shown both on its page and in the terminal. */
import { KUBERNETES_RELEASE } from '@one-pod/simulator/api/kubernetes-version.ts';
export const limits: readonly string[] = [
  `Your scheduler may have other rules. The answers use the Kubernetes ${KUBERNETES_RELEASE} defaults, unless you add your KubeSchedulerConfiguration.`,
  'Scheduler extenders and custom plugins may rule out more nodes.',
  'An autoscaler may be about to add a node.',
  'Your cluster may have changed since the export, and other pending Pods may get to the free space first.',
];

/** The maximum size of a file in the browser. The command line has no limit. */
export const FILE_MEGABYTES_MAX = 500;
