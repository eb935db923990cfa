/**
 * Stops a kubelet, and starts a new one that finds out what's running on its node.
 * Source: pkg/kubelet/kubelet.go (`Run`), 1.36.4; order and times as in recordings/story/scenarios/kubelet-down.json.
 */

import { kubeletServers } from '../../api/client/pod-streams.ts';
import { succeeds } from '../../api/status.ts';
import type { DestroyCgroup } from '../../linux/pod-cgroups.ts';
import { type PerSimulation, perSimulation } from '../../sim/per-simulation.ts';
import { STEP } from '../../sim/step.ts';
import { Kubelet } from '../kubelet.ts';
import { restartTimes } from '../prober/restart-times.ts';
import { stopOrphans } from './garbage-collection.ts';
import { createLeaseRenewer } from './lease-renewal.ts';
import { checkNetwork, nodeConditionsOf, recordConditionEvent, reportNode } from './node-status.ts';

/**
 * A startup hook that the cluster option `kubeSystem` installs. `read` waits until the kubelet's
 * configuration files are valid, and returns a function that starts the static Pods. That function only
 * resolves if the kubelet knows the API server's address.
 */
export const kubeletFiles: PerSimulation<{
  read?: (kubelet: Kubelet, hasRebooted: boolean) => Promise<() => Promise<void>>;
}> = perSimulation(() => ({}));

/** Stops a kubelet. Its containers keep running. */
export function stopKubelet(kubelet: Kubelet): void {
  kubelet.isStopped = true;
  kubelet.podInformer.stop();
  kubelet.serviceInformer.stop();
  kubelet.updates.close();
  kubeletServers(kubelet.sim).delete(kubelet.name);
}

/** Starts a new kubelet in a process of its own. It only inherits the state that a real kubelet keeps on disk. */
export function startReplacementKubelet(
  stopped: Kubelet,
  hasRebooted: boolean,
  destroyCgroup: DestroyCgroup,
): Kubelet {
  const kubelet = new Kubelet(stopped.options);
  kubelet.node = stopped.node;
  kubelet.hostIP = stopped.hostIP;
  kubelet.images.pulledWith = stopped.images.pulledWith;
  kubelet.emit('kubelet.started', STEP.syncPod, { node: kubelet.nodeName });
  kubelet.sim.spawn(`${kubelet.name} start`, () => boot(kubelet, hasRebooted, destroyCgroup));
  return kubelet;
}

async function boot(kubelet: Kubelet, hasRebooted: boolean, destroyCgroup: DestroyCgroup): Promise<void> {
  const { sim, events, node, nodeName, pleg, client, random } = kubelet;
  const pause = (span: string) => kubelet.whileRunning(() => sim.sleep(span));
  sim.step = STEP.syncPod;
  const startStaticPods = await kubeletFiles(sim).read?.(kubelet, hasRebooted);
  await pause('400ms');
  // Without a runtime, a real kubelet exits, and systemd restarts it.
  while (kubelet.cri.refusal) await pause('10s');
  restartTimes.set(kubelet, sim.now);
  pleg.relistedAt = sim.now;
  await startStaticPods?.();
  events.start();
  events.record(node, 'Normal', 'Starting', 'Starting kubelet.');
  await createLeaseRenewer(kubelet)();
  await pause('200ms');
  events.record(node, 'Normal', 'NodeAllocatableEnforced', 'Updated Node Allocatable limit across pods');
  await checkNetwork(kubelet);
  await register(kubelet);
  if (hasRebooted) {
    const message = `Node ${nodeName} has been rebooted, boot id: ${random.uuid()}`;
    events.record(node, 'Warning', 'Rebooted', message);
  }
  while (!(await reportNode(kubelet))) {
    await pause('7s');
    pleg.relistedAt = sim.now;
    await register(kubelet);
  }
  do await pause('700ms');
  while (!(await pleg.relist()));
  // Wait until the API server can serve lists, because the informers can't start while etcd is down.
  while (!(await succeeds(client.list('/api/v1/services')))) await pause('2s');
  await kubelet.start();
  await pause('2s');
  await stopOrphans(kubelet, destroyCgroup);
}

/** Creates the Node, in case it was deleted. Usually it exists, and the request fails. */
async function register(kubelet: Kubelet): Promise<void> {
  const { metadata, spec, status } = kubelet.node;
  for (const condition of nodeConditionsOf(kubelet))
    if (condition.type !== 'Ready') recordConditionEvent(kubelet, condition);
  const labels = Object.entries(metadata.labels ?? {}).filter(([key]) =>
    /^(beta\.)?kubernetes\.io\//.test(key),
  );
  await succeeds(
    kubelet.client.create('/api/v1/nodes', {
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name: metadata.name, labels: Object.fromEntries(labels) },
      spec: { podCIDR: spec.podCIDR, podCIDRs: spec.podCIDRs },
      status,
    }),
  );
}
