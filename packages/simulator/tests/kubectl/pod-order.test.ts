import { expect, test } from 'vitest';
import { Cluster, type Pod } from '#engine';
import { attachOrder, loggingOrder, sortPods } from '../../src/kubectl/resource/pod-order.ts';

interface Traits {
  readonly nodeName?: string;
  readonly phase?: string;
  /** The minute at which the Pod became ready, or 0 if it isn't ready. */
  readonly ready?: number;
  readonly deleted?: number;
  readonly created?: number;
  readonly restarts?: number;
  readonly sidecarRestarts?: number;
  readonly initRestarts?: number;
}

const at = (minute: number): string => `2026-12-01T00:0${minute}:00Z`;

function buildPod(name: string, traits: Traits): Pod {
  const { nodeName = 'node-1', phase = 'Running', ready = 1, deleted, created = 1 } = traits;
  return {
    metadata: { name, creationTimestamp: at(created), ...(deleted && { deletionTimestamp: at(deleted) }) },
    spec: { nodeName, initContainers: [{ name: 'setup' }, { name: 'sidecar', restartPolicy: 'Always' }] },
    status: {
      phase,
      conditions: [{ type: 'Ready', status: ready ? 'True' : 'False', lastTransitionTime: at(ready) }],
      containerStatuses: [{ name: 'app', restartCount: traits.restarts }],
      initContainerStatuses: [
        { name: 'setup', restartCount: traits.initRestarts },
        { name: 'sidecar', restartCount: traits.sidecarRestarts },
      ],
    },
  } as unknown as Pod;
}

test.each<[a: Traits, b: Traits, exec: string, logs: string]>([
  [{}, {}, 'a', 'a'],
  [{ nodeName: '', ready: 0, phase: 'Pending' }, { ready: 0, phase: 'Pending' }, 'b', 'b'],
  [{ ready: 0, phase: 'Pending' }, { ready: 0, phase: 'Failed' }, 'a', 'b'],
  [{ ready: 0, phase: 'Failed' }, { ready: 0, created: 2 }, 'b', 'a'],
  [{ ready: 0 }, { deleted: 5 }, 'b', 'b'],
  [{ deleted: 5 }, { ready: 2 }, 'b', 'a'],
  [{ deleted: 5 }, { deleted: 6 }, 'b', 'a'],
  [{ ready: 3 }, { ready: 2, created: 2 }, 'b', 'b'],
  [{ restarts: 1 }, { sidecarRestarts: 2 }, 'b', 'a'],
  [{}, { sidecarRestarts: 1 }, 'a', 'b'],
  [{}, { initRestarts: 1 }, 'a', 'a'],
  [{ ready: 0, created: 2 }, { ready: 0 }, 'b', 'b'],
])('of a (%j) and b (%j), exec picks %s and logs picks %s', (a, b, exec, logs) => {
  const pods = [buildPod('a', a), buildPod('b', b)];
  const picked = [attachOrder, loggingOrder].map((order) => sortPods(pods, order)[0]?.metadata.name);
  expect(picked).toEqual([exec, logs]);
});

test('while the old Pod is terminating, exec runs in the new Pod, and logs shows the old one', async () => {
  const cluster = new Cluster();
  await cluster.kubectl("create deployment app --image busybox -- sh -c 'echo v$VERSION; sleep 3600'");
  for (const version of [1, 2, 3, 4]) {
    await cluster.sleep('40s');
    await cluster.kubectl(`set env deployment/app VERSION=${version}`);
    await cluster.sleep('5s');
    expect((await cluster.kubectl('exec deployment/app -- printenv VERSION')).stdout).toBe(`${version}\n`);
    expect((await cluster.kubectl('logs deployment/app')).stdout).toBe(`v${version - 1 || ''}\n`);
  }
});

test("logs doesn't follow the selector of a budget", async () => {
  const cluster = new Cluster();
  await cluster.kubectl('create pdb web --selector app=web --min-available 1');
  expect((await cluster.kubectl('logs pdb/web')).stderr).toBe(
    'error: cannot get the logs from *v1.PodDisruptionBudget: selector for *v1.PodDisruptionBudget not implemented\n',
  );
});
