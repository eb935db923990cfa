/**
 * Implements the `kubeSystem` option, which sets up a new cluster as `kubeadm init` and `kubeadm join` do.
 * The system Pods start normally, but with the trace paused, so the reader's Pod is the first in the trace.
 */

import { ApiClient } from '../../api/client/client.ts';
import type { Pod } from '../../api/generated/core-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import { isReady } from '../../api/pod-state.ts';
import { nodeNameOf, runtimes } from '../../containerd/tasks/task.ts';
import { prefixEnd } from '../../etcd/etcd.ts';
import { resolveEtcdSettings } from '../../etcd/members/settings.ts';
import { kubeconfig } from '../../kubectl/clientcmd/kubeconfig.ts';
import { notesOf } from '../../sim/notes.ts';
import { changeFaults } from '../faults.ts';
import type { ClusterParts } from '../parts.ts';
import { serviceNetwork } from '../service-network.ts';
import { addOns, DNS_REPLICAS, NAMESPACE } from './add-ons.ts';
import { configureKubelets } from './kubelet-start.ts';
import { buildManifests, type ControlPlaneLayout, images } from './manifests.ts';
import { writeKubeadmFiles } from './node-files.ts';
import { installPrograms } from './programs/install-programs.ts';

const POLL_INTERVAL = '100ms';
const POLLS_MAX = 150;
const TIMEOUT_TEXT = '15 seconds';

const everything = { key: '/registry/', rangeEnd: prefixEnd('/registry/') };
const systemPods = {
  key: `/registry/pods/${NAMESPACE}/`,
  rangeEnd: prefixEnd(`/registry/pods/${NAMESPACE}/`),
};

/**
 * Installs the control plane, CoreDNS and kube-proxy, and waits until their Pods are ready.
 * @param notifyWrite reports an untraced etcd write, which starts the controllers that act on the object
 */
export async function installKubeSystem(
  parts: ClusterParts,
  notifyWrite: (folder: string, object: KubeObject) => void,
): Promise<void> {
  const { sim, trace, etcd, network, kubelets } = parts;
  const layout = layoutOf(parts);
  const admin = new ApiClient(network.connectInstantly('kubeadm', kubeconfig.certificate), 'kubeadm');
  const before = etcd.revision;
  const changedEntries = () => etcd.peekRange(everything).filter(({ modRevision }) => modRevision > before);
  const startControllers = (): void => {
    for (const { key, value } of changedEntries()) notifyWrite(key.split('/')[2] ?? '', value as KubeObject);
  };
  const pods = (): Pod[] => etcd.peekRange(systemPods).map(({ value }) => value as Pod);
  /**
   * Polls until `isDone`. On timeout, adds a note for the user and continues, because a custom hook or a
   * small node can keep a system Pod from ever starting.
   */
  const pollUntil = async (isDone: () => boolean, describeTimeout: () => string): Promise<void> => {
    for (let polls = 0; polls < POLLS_MAX && !isDone(); polls++) await sim.sleep(POLL_INTERVAL);
    if (!isDone())
      notesOf(sim).add(`kube-system isn't complete after ${TIMEOUT_TEXT}: ${describeTimeout()}.`);
  };

  trace.paused = true;
  const runningCounts = installPrograms(parts, layout);
  for (const node of runtimes(sim).values()) {
    writeKubeadmFiles(node, layout);
    const isControlPlane = nodeNameOf(node) === layout.controlPlane;
    for (const image of isControlPlane ? Object.values(images) : [images['kube-proxy']])
      node.images.preload(image);
  }

  // kubeadm starts CoreDNS before the workers join, so its Pods are on the control plane's node.
  await changeFaults({ stop: 'kube-scheduler' }, parts);
  for (const [path, object] of addOns()) await admin.create(path, object);
  startControllers();
  const dnsPods = (): Pod[] => pods().filter(({ metadata }) => metadata.labels?.['k8s-app'] === 'kube-dns');
  await pollUntil(
    () => dnsPods().length === DNS_REPLICAS,
    () => "CoreDNS's Pods weren't created",
  );
  for (const { name } of dnsPods().map(({ metadata }) => metadata)) {
    const target = { kind: 'Node', name: layout.controlPlane };
    const binding = { apiVersion: 'v1', kind: 'Binding', metadata: { name }, target };
    await admin.create(`/api/v1/namespaces/${NAMESPACE}/pods/${name}/binding`, binding);
  }

  await configureKubelets(parts, layout);
  const expected = buildManifests(layout).size + DNS_REPLICAS + kubelets.length;
  const ready = (): number => pods().filter(isReady).length;
  await pollUntil(
    () => runningCounts.has('kube-apiserver') && ready() === expected,
    () => `${ready()} of its ${expected} Pods are ready`,
  );
  // A missing API server is fatal, because the user's program would wait forever.
  if (!runningCounts.has('kube-apiserver'))
    throw new Error(
      `The API server didn't start on ${layout.controlPlane} within ${TIMEOUT_TEXT}. Give that node more room, or leave out the option kubeSystem.`,
    );
  startControllers();
  // Give the controllers time to write the last statuses and endpoints.
  await sim.sleep(POLL_INTERVAL);
  // Start the network now. ssh needs it, and it can't start later if the reader has broken the API server.
  await serviceNetwork(sim, network);
  for (const kv of changedEntries().sort((a, b) => a.modRevision - b.modRevision))
    trace.untraced.push({ after: 0, kv });
  trace.paused = false;
}

function layoutOf({ kubelets: [first], options }: ClusterParts): ControlPlaneLayout {
  if (!first) throw new Error('The option kubeSystem needs a node for the control plane. Add one to nodes.');
  const members = options.etcd ? resolveEtcdSettings(options.etcd).members : 0;
  return {
    controlPlane: first.nodeName,
    etcdMachines: Array.from({ length: members }, (_, index) => `etcd-${index + 1}`),
  };
}
