/** Renews a node's Lease. This file loads for the first renewal, 10 seconds after the kubelet starts. */
import type { KubeObject } from '../../api/object.ts';
import { StatusError, succeeds } from '../../api/status.ts';
import { rfc3339Micro } from '../../sim/time.ts';
import type { KubeletCore } from '../kubelet-core.ts';

const LEASES = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';
const LEASE_SECONDS = 40;

interface Lease extends KubeObject {
  spec: { holderIdentity: string; leaseDurationSeconds: number; renewTime: string };
}

/** Returns a function that renews the Lease, or creates it if it's missing. That function returns whether it worked. */
export function createLeaseRenewer({ sim, client, nodeName }: KubeletCore): () => Promise<boolean> {
  const path = `${LEASES}/${nodeName}`;
  let lease: Lease | undefined;

  async function create(renewTime: string): Promise<void> {
    lease = await client.create<Lease>(LEASES, {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { name: nodeName, namespace: 'kube-node-lease' },
      spec: { holderIdentity: nodeName, leaseDurationSeconds: LEASE_SECONDS, renewTime },
    });
  }

  return async () => {
    const renewTime = rfc3339Micro(sim.now);
    try {
      lease ??= await client.get<Lease>(path);
      lease = await client.update<Lease>(path, { ...lease, spec: { ...lease.spec, renewTime } });
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      // The next renewal reads the Lease again.
      lease = undefined;
      if (error.status.code === 404) await succeeds(create(renewTime));
    }
    return lease !== undefined;
  };
}
