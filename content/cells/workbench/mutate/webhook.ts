import { type MutatingHook, patched } from '#engine';

export const webhook: MutatingHook = {
  name: 'yours.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  reinvocationPolicy: 'Never',
  // Gets each new Pod, and may change it.
  review({ object }) {
    const patch = patched(object, ({ metadata, spec }) => {
      metadata.labels = { ...metadata.labels, team: 'web' };
    });
    return { allowed: true, patch };
  },
};
