/** Tests that a Pod with a readiness gate is only Ready once a client sets the gate's condition to True. */
import { expect, test } from 'vitest';
import { Cluster, type Pod } from '#engine';

const type = 'example.com/warm';

test('Ready follows the gate’s condition, and a patch with the wrong UID is rejected', async () => {
  const cluster = new Cluster();
  const containers = [{ name: 'web', image: 'nginx' }];
  await cluster.create<Pod>({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: { readinessGates: [{ conditionType: type }], containers },
  } as Pod);
  await cluster.until({ pod: 'web', phase: 'Running' });
  const write = async (status: string, uid = cluster.pod('web')?.metadata.uid): Promise<number> => {
    const answer = await cluster.request({
      method: 'PATCH',
      path: '/api/v1/namespaces/default/pods/web/status',
      headers: { 'content-type': 'application/strategic-merge-patch+json' },
      body: { metadata: { uid }, status: { conditions: [{ type, status }] } },
    });
    await cluster.sleep('100ms');
    return answer.status;
  };
  const ready = () => cluster.pod('web')?.status.conditions?.find((condition) => condition.type === 'Ready');
  const reason = 'ReadinessGatesNotReady';
  const absent = `corresponding condition of pod readiness gate "${type}" does not exist.`;
  expect(ready()).toMatchObject({ status: 'False', reason, message: absent });
  expect(await write('True', 'a-namesake')).toBe(422);
  expect(ready()).toMatchObject({ status: 'False', message: absent });
  expect(await write('True')).toBe(200);
  expect(ready()).toMatchObject({ status: 'True' });
  expect(await write('False')).toBe(200);
  const message = `the status of pod readiness gate "${type}" is not "True", but False`;
  expect(ready()).toMatchObject({ status: 'False', reason, message });
});
