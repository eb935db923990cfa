/** Tests `cluster.versions` and `cluster.systemCalls`, which let a program query its run. */
import { beforeAll, expect, test } from 'vitest';
import { Cluster, printView } from '#engine';

const cluster = new Cluster();
beforeAll(async () => {
  await cluster.kubectl('run nginx --image nginx');
  await cluster.until({ pod: 'nginx', phase: 'Running' });
});

test('versions lists who wrote each version of a Pod, and what changed', async () => {
  const record = await cluster.versions('nginx');
  expect(record.versions.map(({ version, user, request }) => `${version} ${user}: ${request}`)).toEqual([
    '1 kubernetes-admin: create pods',
    '2 system:kube-scheduler: create pods/binding',
    '3 system:node:node-1: patch pods/status',
    '4 system:node:node-1: patch pods/status',
    '5 system:node:node-1: patch pods/status',
  ]);
  expect(printView(record.view())).toMatchInlineSnapshot(`
    "Versions of Pod default/nginx
    version  written by             what is new
    1        kubernetes-admin       phase: Pending
    2        system:kube-scheduler  nodeName: node-1
                                    PodScheduled: True
    3        system:node:node-1     PodReadyToStartContainers: False
                                    Initialized: True
                                    Ready: False
                                    ContainersReady: False
                                    container nginx: ContainerCreating
    4        system:node:node-1     PodReadyToStartContainers: True
    5        system:node:node-1     phase: Running
                                    Ready: True
                                    ContainersReady: True
                                    container nginx: running
                                    podIP: 10.244.1.2"
  `);
});

test("systemCalls returns one container's calls, which can be filtered", async () => {
  const printUnshareAndExec = async (container?: string): Promise<string> =>
    printView(
      (await cluster.systemCalls('nginx', container))
        .filter(({ call }) => /^(unshare|execve\("\/[dp])/.test(call))
        .view(),
    );
  expect(await printUnshareAndExec()).toContain('unshare(CLONE_NEWNS|CLONE_NEWCGROUP|CLONE_NEWPID)');
  expect(await printUnshareAndExec()).toContain('execve("/docker-entrypoint.sh"');
  expect(await printUnshareAndExec('pause')).toContain('execve("/pause"');
  await expect(cluster.systemCalls('nginx', 'other')).rejects.toThrow(
    "runc hasn't created the container other for nginx yet",
  );
  await expect(cluster.systemCalls('nobody')).rejects.toThrow('Wait for it');
});
