import { expect, test } from 'vitest';
import { Cluster } from '#engine';

test.each([
  '/constructor',
  '/__proto__',
  '/toString/ping',
  '/apis/constructor',
  '/api/v1/constructor',
  '/api/v1/nodes/node-1/constructor',
  '/openapi/v3/constructor',
])('the API server answers GET %s with 404, although JavaScript objects inherit that name', async (path) => {
  const { status } = await new Cluster({ nodes: 1 }).request({ method: 'GET', path });
  expect(status).toBe(404);
});
