import { Cluster, display } from '#engine';
import { webhook } from './validate/webhook.ts';

const hasWebhook = false;
const cluster = new Cluster({
  admission: {
    validating: hasWebhook ? [webhook] : [],
    // The level of each namespace that doesn't set its own.
    podSecurity: 'privileged',
  },
});

// Like kubectl apply, but it also adds a missing binding.
display(await cluster.applyPolicies('policy.yaml'));

display(await cluster.sendEach('objects.yaml'));
