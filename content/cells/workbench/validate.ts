import { Cluster, display, type ValidatingHook } from '#engine';

// Your rule is in policy.yaml. It can also be a webhook.
const validating: ValidatingHook[] = [];
const cluster = new Cluster({ admission: { validating } });

// This label sets PodSecurity's level for a namespace.
const label = 'pod-security.kubernetes.io/enforce=privileged';
await cluster.kubectl(`label namespace default ${label}`);

// Like kubectl apply, but it also adds a missing binding.
display(await cluster.applyPolicies('policy.yaml'));

display(await cluster.sendEach('objects.yaml'));
