/** Checks that passing a built-in authorizer as a custom one changes nothing. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { Node } from '../../src/apiserver/authorizers/node.ts';
import { RBAC } from '../../src/apiserver/authorizers/rbac.ts';
import { SystemMasters } from '../../src/apiserver/authorizers/system-masters.ts';

async function traceNginxRun(options: ConstructorParameters<typeof Cluster>[0] = {}): Promise<string> {
  const cluster = new Cluster(options);
  await cluster.kubectl('run nginx --image nginx');
  await cluster.until({ pod: 'nginx', phase: 'Running' });
  return String(cluster.trace);
}

test.each([Node, RBAC, SystemMasters])('swapping in $name gives the same trace', async (authorizer) => {
  expect(await traceNginxRun({ authorizers: [authorizer] })).toBe(await traceNginxRun());
});
