/** Tests the start-up shortcut, in which components' first requests skip most API server handlers. */
import { expect, test } from 'vitest';
import { Cluster, type ClusterOptions, noOpinion } from '#engine';

async function traceHeadlineRun(options: ClusterOptions): Promise<string> {
  const cluster = new Cluster(options);
  await cluster.kubectl('run nginx --image nginx');
  await cluster.until({ pod: 'nginx', phase: 'Running' });
  return JSON.stringify(cluster.trace.events);
}

test("a custom authorizer sees start-up requests, and the shortcut doesn't change the trace", async () => {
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
  expect(await traceHeadlineRun({ authorizers: [] })).toBe(await traceHeadlineRun({}));
});

test('a program’s first request doesn’t skip authorization', async () => {
  const answer = await new Cluster().request({ method: 'GET', path: '/api/v1/pods' }, {});
  expect(answer.status).toBe(403);
});
