/** Tests a running Pod whose phase another client has patched. A real kubelet, 1.34.3, gave these results. */
import { describe, expect, test } from 'vitest';
import { Cluster } from '#engine';
import { containerOf } from './pods.ts';

describe.each(['Failed', 'Succeeded'])('a phase that’s patched to %s', (phase) => {
  async function patchPhase(): Promise<Cluster> {
    const cluster = new Cluster({ nodes: 1 });
    await cluster.kubectl('run web --image nginx');
    await cluster.sleep('25s');
    await cluster.kubectl(`patch pod web --subresource status -p '{"status":{"phase":"${phase}"}}'`);
    expect(cluster.pod('web')?.status.phase).toBe(phase);
    return cluster;
  }

  test('is Running again within ten seconds', async () => {
    const cluster = await patchPhase();
    await cluster.sleep('10s');
    expect(cluster.pod('web')?.status.phase).toBe('Running');
    expect(containerOf(cluster, 'web')).toMatchObject({ ready: true, restartCount: 0 });
  });

  test('stays if the Pod is synced first, and the kubelet stops the container', async () => {
    const cluster = await patchPhase();
    await cluster.kubectl('label pod web a=b');
    await cluster.sleep('30s');
    expect(cluster.pod('web')?.status.phase).toBe(phase);
    expect(containerOf(cluster, 'web')).toMatchObject({
      ready: false,
      state: { terminated: { reason: 'Completed' } },
    });
  });
});
