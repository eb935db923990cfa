import { expect, test } from 'vitest';
import type { Pod } from '#engine';
import { qosClass } from '../../src/api/qos-class.ts';

test.each([
  ['1Gi', 'Guaranteed'],
  ['1073741824', 'Guaranteed'],
  ['1G', 'Burstable'],
  ['1 GB', 'Burstable'],
])('a Pod that requests %s of memory with a limit of 1Gi is %s', (memory, expected) => {
  const resources = { requests: { cpu: '1000m', memory }, limits: { cpu: '1', memory: '1Gi' } };
  const pod: Pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'nginx' },
    spec: { containers: [{ name: 'nginx', image: 'nginx', resources }] },
    status: {},
  };
  expect(qosClass(pod)).toBe(expected);
});
