/** Tests `kubectl describe pod` against the engine's API server, which answers in protobuf. */
import { expect, test } from 'vitest';
import { Cluster } from '../../src/index.ts';

test('describe shows the state and Events of a Pod that it fetched as protobuf', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('run nope --image nginx:no-such-tag');
  await cluster.sleep('5s');
  const { stdout, stderr } = await cluster.kubectl('describe pod nope');
  expect(stderr).toBe('');
  expect(stdout).toMatch(/^Name: +nope\n/);
  expect(stdout).toMatch(/State: +Waiting\n +Reason: +ErrImagePull/);
  expect(stdout).toMatch(/Warning +BackOff|Normal +BackOff/);
});
