import { Cluster, display } from '#engine';
import { webhook } from './mutate/webhook.ts';

const cluster = new Cluster({
  admission: { mutating: [webhook], disabled: [] },
});

// Like kubectl apply, but it also adds a missing binding.
display(await cluster.applyPolicies('policy.yaml'));

display(await cluster.sendEach('objects.yaml'));
