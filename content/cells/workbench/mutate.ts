import type { AdmissionRequest, ReviewResponse } from '#engine';
import {
  Cluster,
  display,
  type MutatingHook,
  patched,
} from '#engine';

// Your webhook gets each new Pod, and may change it.
function review({ object }: AdmissionRequest): ReviewResponse {
  const patch = patched(object, ({ metadata, spec }) => {
    metadata.labels = { ...metadata.labels, team: 'web' };
  });
  return { allowed: true, patch };
}

const webhook: MutatingHook = {
  name: 'yours.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  reinvocationPolicy: 'Never',
  review,
};
const cluster = new Cluster({
  admission: { mutating: [webhook], disabled: [] },
});

// Like kubectl apply, but it also adds a missing binding.
display(await cluster.applyPolicies('policy.yaml'));

display(await cluster.sendEach('objects.yaml'));
