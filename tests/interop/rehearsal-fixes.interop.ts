/**
 * Checks that the fixed manifests that `rehearse` suggests can be applied over the existing objects on a real
 * API server. Uses server-side apply, as Helm 4 does.
 */
import { expect, test } from 'vitest';
import { rehearse } from '../../src/extras/rehearsal/core/rehearse.ts';
import { defaultSetup } from '../../src/extras/rehearsal/core/report.ts';
import { app, budget, object } from '../extras/rehearsal/core/manifests.ts';
import { startRealCluster } from './real-cluster.ts';

const pod = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'web' } }] };
const container = { volumeMounts: [{ name: 'data', mountPath: '/data' }] };
const claim = object('v1', 'PersistentVolumeClaim', {
  accessModes: ['ReadWriteOnce'],
  resources: { requests: { storage: '1Gi' } },
});

test('server-side apply accepts the suggested fixes for a ReadWriteOnce volume, a disruption budget and a rollout strategy', async (context) => {
  const cluster = await startRealCluster(context);
  await cluster.apply(app());
  await expect(cluster.apply(app({ spec: { strategy: { type: 'Recreate' } } }))).rejects.toThrow(
    'rollingUpdate: Forbidden',
  );
  for (const [text, fixed] of [
    [app({ pod, container, spec: { replicas: 1 } }) + claim, 'maxSurge: 0'],
    [app() + budget({ minAvailable: 3 }), 'maxUnavailable: 1'],
    [app({ spec: { strategy: { rollingUpdate: { maxUnavailable: 3 } } } }), 'maxUnavailable: 0'],
  ] as const) {
    const { workloads } = await rehearse(text, defaultSetup);
    await cluster.kubectl('delete deployments,pdb --all');
    await cluster.apply(text);
    await cluster.apply(workloads[0]?.findings[0]?.fix?.manifest ?? '');
    expect(await cluster.kubectl('get deployments,pdb -o yaml')).toContain(fixed);
  }
});
