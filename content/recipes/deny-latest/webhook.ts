import type { ValidatingHook } from '#engine';

const isLatest = (image = '') =>
  image.endsWith(':latest') || !/:[^/]+$/.test(image);

export const webhook: ValidatingHook = {
  name: 'yours.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  review({ object }) {
    const { containers, initContainers = [] } = object.spec;
    const all = [...containers, ...initContainers];
    const found = all.find(({ image }) => isLatest(image));
    if (!found) return { allowed: true };
    const message = `${found.image} needs a version`;
    return { allowed: false, status: { message } };
  },
};
