// Starter: Trust two registries (webhook)
import type {
  AdmissionRequest,
  ReviewResponse,
  ValidatingHook,
} from '#engine';

const TRUSTED = ['docker.io', 'example.com'];

// Your webhook gets each new Pod, and may reject it.
function review({ object }: AdmissionRequest): ReviewResponse {
  const { containers, initContainers = [] } = object.spec;
  const all = [...initContainers, ...containers];
  for (const { image = '' } of all) {
    const host = /^([^/]*[.:][^/]*|localhost)\//.exec(image);
    const registry = host?.[1] ?? 'docker.io';
    if (TRUSTED.includes(registry)) continue;
    const message = `We don't trust ${registry}.`;
    return { allowed: false, status: { message } };
  }
  return { allowed: true };
}

// The API server calls it for the requests in its rules.
export const validating: ValidatingHook[] = [
  {
    name: 'yours.example.com',
    rules: [{ operations: ['CREATE'], resources: ['pods'] }],
    review,
  },
];
