import { expect, test } from 'vitest';
import { checkSchedulerImage, SCHEDULER_IMAGE } from '../../src/cli/extender/manifests.ts';

const [official] = SCHEDULER_IMAGE.split(':');

test.each(['v1.31.5+k3s1', 'v1.31.5-eks-2d5f260', 'v1.31.5-gke.1023000', '1.31.5'])(
  '--scheduler-image rejects the tag %s, and suggests the plain version',
  (tag) => {
    expect(() => checkSchedulerImage(`${official}:${tag}`)).toThrow(`as in ${official}:v1.31.5.`);
  },
);

test('--scheduler-image takes any valid name in another registry', () => {
  expect(() => checkSchedulerImage('example.com:5000/scheduler:v1.31.5-mine')).not.toThrow();
  expect(() => checkSchedulerImage('example.com/scheduler:v1.31.5+k3s1')).toThrow('must look like');
});

test.each([':v1.30.0', ':v1.37.0-rc.1', `@sha256:${'a'.repeat(64)}`])(
  '--scheduler-image accepts %s',
  (suffix) => {
    expect(() => checkSchedulerImage(official + suffix)).not.toThrow();
  },
);
