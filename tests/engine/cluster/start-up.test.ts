/** The components' first requests skip most of the API server's handler chain. */
import { expect, test } from 'vitest';
import { Cluster, type ClusterOptions, noOpinion } from '#engine';

async function headline(options: ClusterOptions): Promise<string> {
  const cluster = new Cluster(options);
  await cluster.kubectl('run nginx --image nginx');
  await cluster.until({ pod: 'nginx', phase: 'Running' });
  return JSON.stringify(cluster.trace.events);
}

test("a reader's authorizer is asked about them, and the run is the same", async () => {
  const asked: string[] = [];
  const authorizers: ClusterOptions['authorizers'] = [
    {
      name: 'Node',
      authorize: ({ user, verb, resource }) => {
        asked.push(`${user.name} ${verb} ${resource}`);
        return noOpinion();
      },
    },
  ];
  await expect(new Cluster({ authorizers }).sleep('1s')).rejects.toThrow('is forbidden');
  expect(asked).toContain('system:kube-scheduler watch nodes');
  expect(await headline({ authorizers: [] })).toBe(await headline({}));
});

test('the first request of a program passes the whole chain', async () => {
  const answer = await new Cluster().request({ method: 'GET', path: '/api/v1/pods' }, {});
  expect(answer.status).toBe(403);
});
