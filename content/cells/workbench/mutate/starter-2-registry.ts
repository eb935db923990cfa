// Starter: Use our registry
// Replaces: webhook.ts
import { type MutatingHook, patched } from '#engine';

export const webhook: MutatingHook = {
  name: 'yours.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  reinvocationPolicy: 'IfNeeded',
  // Replaces each image's registry, or adds one.
  review({ object }) {
    const patch = patched(object, ({ spec }) => {
      const host = /^([^/]*[.:][^/]*\/|localhost\/)?/;
      const { containers, initContainers = [] } = spec;
      for (const c of [...initContainers, ...containers])
        if (c.image)
          c.image = c.image.replace(host, 'example.com/');
    });
    return { allowed: true, patch };
  },
};
