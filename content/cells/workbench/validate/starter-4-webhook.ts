// Starter: Trust two registries (webhook)
// Replaces: webhook.ts
import type { ValidatingHook } from '#engine';

const TRUSTED = ['docker.io', 'example.com'];

export const webhook: ValidatingHook = {
  name: 'yours.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  // Rejects a Pod with an image from another registry.
  review({ object }) {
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
  },
};
