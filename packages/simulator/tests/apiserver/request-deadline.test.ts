/** Tests the 34-second deadline of a write request, which includes all of admission. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

const TIMEOUT = 'Timeout: request did not complete within requested timeout - context deadline exceeded';
const rules = [
  { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE' as const], resources: ['configmaps'] },
];

async function create(
  cluster: Cluster,
  query = {},
): Promise<[status: number, seconds: number, message?: string]> {
  const [path, began] = ['/api/v1/namespaces/default/configmaps', cluster.now];
  const { status, body } = await cluster.request({
    method: 'POST',
    path,
    query,
    body: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } },
  });
  const seconds = Math.round((cluster.now - began) / 1e6);
  await cluster.sleep('1m');
  expect((await cluster.request({ method: 'GET', path: `${path}/a` })).status).toBe(
    status === 201 ? 200 : 404,
  );
  return status === 201 ? [status, seconds] : [status, seconds, (body as { message: string }).message];
}

test.each([
  [3, 0, {}, [201, 30]],
  [4, 0, {}, [504, 34, TIMEOUT]],
  [3, 1, {}, [504, 34, TIMEOUT]],
  [1, 4, {}, [201, 20]],
  [1, 0, { timeout: '5s' }, [504, 5, TIMEOUT]],
])(
  '%i mutating and %i validating webhooks that never answer count toward the deadline (query %j)',
  async (mutating, validating, query, answer) => {
    const hooks = (kind: string, length: number) =>
      Array.from({ length }, (_, index) => ({
        name: `${kind}-${index}.example.com`,
        rules,
        failurePolicy: 'Ignore' as const,
        review: () => ({ allowed: true }),
      }));
    const admission = { mutating: hooks('mutating', mutating), validating: hooks('validating', validating) };
    const faults = [...admission.mutating, ...admission.validating].map(({ name }) => ({ hook: name }));
    expect(await create(new Cluster({ admission, faults }), query)).toEqual(answer);
  },
);

test('a slow admission plugin causes a 504', async () => {
  const cluster: Cluster = new Cluster({
    admission: {
      plugins: [
        {
          name: 'Slow',
          handles: ({ name, operation }) => name === 'a' && operation === 'CREATE',
          validate: () => cluster.sleep('40s'),
        },
      ],
    },
  });
  expect(await create(cluster)).toEqual([504, 40, TIMEOUT]);
});
