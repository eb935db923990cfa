import type { ValidatingHook } from '#engine';

export const webhook: ValidatingHook = {
  name: 'yours.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  // Gets each new Pod. To reject it, return
  // { allowed: false, status: { message: 'your reason' } }.
  review({ object }) {
    return { allowed: true };
  },
};
