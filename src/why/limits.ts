/** What no export can show. The page and the terminal both say so. */
export const limits: readonly string[] = [
  'Your scheduler may have other rules. We use the defaults of Kubernetes 1.36, unless you add your KubeSchedulerConfiguration.',
  "Extenders and custom plugins can rule out more nodes, and we can't run them.",
  "An autoscaler may be about to add a node. We can't tell, unless the Pod's events mention it.",
  'Your cluster may have changed since the export, and other pending Pods may get to the free space first.',
];

/** The page's limit for one file. The terminal doesn't have one. */
export const FILE_MEGABYTES_MAX = 500;
