import { Cluster, display, type ValidatingHook } from '#engine';

// Your rule is in policy.yaml. It can also be a webhook.
const validating: ValidatingHook[] = [];
const cluster = new Cluster({
  admission: {
    validating,
    // The level of each namespace that doesn't set its own.
    podSecurity: 'privileged',
  },
});

// Like kubectl apply, but it also adds a missing binding.
display(await cluster.applyPolicies('policy.yaml'));

display(await cluster.sendEach('objects.yaml'));
