import { type MutatingHook, patched } from '#engine';

export const webhook: MutatingHook = {
  name: 'yours.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  review({ object }) {
    const patch = patched(object, ({ spec }) => {
      for (const container of spec.containers) {
        container.resources ??= {};
        container.resources.requests ??= {};
        container.resources.requests['cpu'] ??= '100m';
      }
    });
    return { allowed: true, patch };
  },
};
