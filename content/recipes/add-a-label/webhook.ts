import { type MutatingHook, patched } from '#engine';

export const webhook: MutatingHook = {
  name: 'yours.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  review({ object, namespace }) {
    const patch = patched(object, ({ metadata }) => {
      metadata.labels = { team: namespace, ...metadata.labels };
    });
    return { allowed: true, patch };
  },
};
