import { type MutatingHook, patched } from '#engine';

export const webhook: MutatingHook = {
  name: 'yours.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  reinvocationPolicy: 'Never',
  review({ object }) {
    const patch = patched(object, (pod) => {
      const { metadata, spec } = pod; // Your code goes here.
      metadata.labels = { ...metadata.labels, team: 'web' };
    });
    return { allowed: true, patch };
  },
};
