// Starter: Use our registry
// Sets: {"reinvokes":true}
import type { AdmissionRequest, ReviewResponse } from '#engine';
import { patched } from '#engine';

// Replaces each image's registry, or adds one.
export function review({
  object,
}: AdmissionRequest): ReviewResponse {
  const patch = patched(object, ({ spec }) => {
    const host = /^([^/]*[.:][^/]*\/|localhost\/)?/;
    const { containers, initContainers = [] } = spec;
    for (const c of [...initContainers, ...containers])
      if (c.image)
        c.image = c.image.replace(host, 'example.com/');
  });
  return { allowed: true, patch };
}
