import { Cluster, display } from '#engine';

const cluster = new Cluster({
  nodeLabels: {
    'node-2': { disk: 'ssd' },
    'node-3': { disk: 'hdd' },
  },
});

// This label sets PodSecurity's level for a namespace.
const label = 'pod-security.kubernetes.io/enforce=privileged';
await cluster.kubectl(`label namespace default ${label}`);

// Like kubectl apply, but it also adds a missing binding.
display(await cluster.applyPolicies('policy.yaml'));

display(await cluster.kubectl('run nginx --image nginx'));
