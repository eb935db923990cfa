// Starter: Set default requests
// Sets: {"reinvokes":true}
import type { AdmissionRequest, ReviewResponse } from '#engine';
import { patched } from '#engine';

// Fills in the requests that a container lacks.
export function review({
  object,
}: AdmissionRequest): ReviewResponse {
  const patch = patched(object, ({ spec }) => {
    const { containers, initContainers = [] } = spec;
    for (const c of [...initContainers, ...containers]) {
      c.resources ??= {};
      c.resources.requests ??= {};
      c.resources.requests.cpu ??= '100m';
      c.resources.requests.memory ??= '64Mi';
    }
  });
  return { allowed: true, patch };
}
