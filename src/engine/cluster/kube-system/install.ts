/**
 * The option `kubeSystem`: sets a new cluster up as `kubeadm init` and `kubeadm join` do. Every Pod starts the usual way,
 * but that isn't in the trace, so the reader's own Pod is still the first one there.
 */

import { ApiClient } from '../../api/client/client.ts';
import type { Pod } from '../../api/generated/core-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import { nodeNameOf, runtimes } from '../../containerd/tasks/task.ts';
import { prefixEnd } from '../../etcd/etcd.ts';
import { settingsOf } from '../../etcd/members/settings.ts';
import { kubeconfig } from '../../kubectl/clientcmd/kubeconfig.ts';
import { notesOf } from '../../sim/notes.ts';
import { changeFaults } from '../faults.ts';
import type { ClusterParts } from '../parts.ts';
import { serviceNetwork } from '../service-network.ts';
import { addOns, DNS_REPLICAS, NAMESPACE } from './add-ons.ts';
import { configureKubelets } from './kubelet-start.ts';
import { images, type Layout, manifestsOf } from './manifests.ts';
import { placeFiles } from './node-files.ts';
import { installPrograms } from './programs/install-programs.ts';

const LOOK_EVERY = '100ms';
const LOOKS_MAX = 150;
const PATIENCE = '15 seconds';

const everything = { key: '/registry/', rangeEnd: prefixEnd('/registry/') };
const systemPods = {
  key: `/registry/pods/${NAMESPACE}/`,
  rangeEnd: prefixEnd(`/registry/pods/${NAMESPACE}/`),
};

/** @param written starts the controllers that act on an object */
export async function install(
  parts: ClusterParts,
  written: (folder: string, object: KubeObject) => void,
): Promise<void> {
  const { sim, trace, etcd, network, kubelets } = parts;
  const layout = layoutOf(parts);
  const admin = new ApiClient(network.opened('kubeadm', kubeconfig.certificate), 'kubeadm');
  const before = etcd.revision;
  const news = () => etcd.peekRange(everything).filter(({ modRevision }) => modRevision > before);
  const startControllers = (): void => {
    for (const { key, value } of news()) written(key.split('/')[2] ?? '', value as KubeObject);
  };
  const pods = (): Pod[] => etcd.peekRange(systemPods).map(({ value }) => value as Pod);
  /** A reader's hook or a small node can keep a Pod from starting. The cluster then starts without it, and says so. */
  const until = async (isDone: () => boolean, otherwise: () => string): Promise<void> => {
    for (let looks = 0; looks < LOOKS_MAX && !isDone(); looks++) await sim.sleep(LOOK_EVERY);
    if (!isDone()) notesOf(sim).add(`kube-system isn't complete after ${PATIENCE}: ${otherwise()}.`);
  };

  trace.paused = true;
  const working = installPrograms(parts, layout);
  for (const node of runtimes(sim).values()) {
    placeFiles(node, layout);
    const isControlPlane = nodeNameOf(node) === layout.controlPlane;
    for (const image of isControlPlane ? Object.values(images) : [images['kube-proxy']])
      node.images.preload(image);
  }

  // kubeadm starts CoreDNS before the workers join, so its Pods are on the control plane's node.
  await changeFaults({ stop: 'kube-scheduler' }, parts);
  for (const [path, object] of addOns()) await admin.create(path, object);
  startControllers();
  const dnsPods = (): Pod[] => pods().filter(({ metadata }) => metadata.labels?.['k8s-app'] === 'kube-dns');
  await until(
    () => dnsPods().length === DNS_REPLICAS,
    () => "CoreDNS's Pods weren't created",
  );
  for (const { name } of dnsPods().map(({ metadata }) => metadata)) {
    const target = { kind: 'Node', name: layout.controlPlane };
    const binding = { apiVersion: 'v1', kind: 'Binding', metadata: { name }, target };
    await admin.create(`/api/v1/namespaces/${NAMESPACE}/pods/${name}/binding`, binding);
  }

  await configureKubelets(parts, layout);
  const expected = manifestsOf(layout).size + DNS_REPLICAS + kubelets.length;
  const ready = (): number => pods().filter(isReady).length;
  await until(
    () => working.has('kube-apiserver') && ready() === expected,
    () => `${ready()} of its ${expected} Pods are ready`,
  );
  // Without an API server, whatever the program waits for would never happen.
  if (!working.has('kube-apiserver'))
    throw new Error(
      `The API server didn't start on ${layout.controlPlane} within ${PATIENCE}. Give that node more room, or leave out the option kubeSystem.`,
    );
  startControllers();
  // The controllers have to write the last statuses and endpoints.
  await sim.sleep(LOOK_EVERY);
  // ssh needs the network, which can't start once the API server is broken.
  await serviceNetwork(sim, network);
  for (const kv of news().sort((a, b) => a.modRevision - b.modRevision))
    trace.untraced.push({ after: 0, kv });
  trace.paused = false;
}

function layoutOf({ kubelets: [first], options }: ClusterParts): Layout {
  if (!first) throw new Error('The option kubeSystem needs a node for the control plane. Add one to nodes.');
  const members = options.etcd ? settingsOf(options.etcd).members : 0;
  return {
    controlPlane: first.nodeName,
    etcdMachines: Array.from({ length: members }, (_, index) => `etcd-${index + 1}`),
  };
}

const isReady = ({ status }: Pod): boolean =>
  status.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ?? false;
