// Starter: Add a sidecar
// Sets: {"reinvokes":true}
import type { AdmissionRequest, ReviewResponse } from '#engine';
import { patched } from '#engine';

// Adds a sidecar to Pods with the label app=web.
export function review({
  object,
}: AdmissionRequest): ReviewResponse {
  const patch = patched(object, ({ metadata, spec }) => {
    if (metadata.labels?.app !== 'web') return;
    if (spec.containers.some((c) => c.name === 'log')) return;
    spec.containers.push({ name: 'log', image: 'busybox' });
  });
  return { allowed: true, patch };
}
