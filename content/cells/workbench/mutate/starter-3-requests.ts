// Starter: Set default requests
// Replaces: webhook.ts
import { type MutatingHook, patched } from '#engine';

export const webhook: MutatingHook = {
  name: 'yours.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  reinvocationPolicy: 'IfNeeded',
  // Fills in the requests that a container lacks.
  review({ object }) {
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
  },
};
