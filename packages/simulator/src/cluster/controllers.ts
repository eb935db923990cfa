/**
 * Starts each controller when it first has something to do. The code of kube-controller-manager isn't loaded
 * until the first controller starts.
 */
import type { Pod } from '../api/generated/core-v1.ts';
import type { KubeObject } from '../api/object.ts';
import type { ControllerManager, ControllerManagerOptions } from '../controllers/controller-manager.ts';
import { controllers, ORPHANS } from '../controllers/registry.ts';
import type { Trace } from '../trace/trace.ts';
import type { NodeOptions } from './node-options.ts';

/** etcd stores Nodes under `/registry/minions`. */
const NODES = 'minions';

/**
 * Watches the trace for etcd writes, and starts the controllers that act on them. Returns a function for
 * reporting writes that aren't in the trace.
 */
export function startControllers(
  trace: Trace,
  nodes: readonly NodeOptions[],
  options: ControllerManagerOptions,
  onServiceWrite: (key: string) => void,
): ControllerManager['written'] {
  const { sim } = options;
  let manager: ControllerManager | undefined;
  const pendingWrites: Parameters<ControllerManager['written']>[] = [];
  const notifyWrite = (folder: string, object?: KubeObject): void => {
    if (manager) return manager.written(folder, object);
    if (!controllers.some(({ actsOn }) => actsOn(folder, object))) return;
    pendingWrites.push([folder, object]);
    if (pendingWrites.length > 1) return;
    sim.spawn('controllers', async () => {
      const { ControllerManager } = await sim.load(() => import('../controllers/controller-manager.ts'));
      manager = new ControllerManager(options);
      for (const write of pendingWrites.splice(0)) manager.written(...write);
    });
  };
  // The initial Nodes aren't in the trace, so report them here if they need a controller.
  if (nodes.some(needsControllers)) notifyWrite(NODES);
  const names = new Set(nodes.map(({ name }) => name));
  trace.subscribe(({ kind, data }) => {
    // Fake a Node write to load the node controllers, which must react if a node or its kubelet goes down.
    if (
      kind === 'fault.began' &&
      ('node' in data || ('component' in data && !/^(kube|etcd)-/.test(data.component)))
    )
      notifyWrite(NODES);
    if ((kind !== 'etcd.put' && kind !== 'etcd.deleted') || !data.key.startsWith('/registry/')) return;
    const [, , folder = '', ...rest] = data.key.split('/');
    if (folder === 'services' && rest.shift() === 'specs') onServiceWrite(rest.join('/'));
    const object = 'value' in data ? (data.value as KubeObject) : undefined;
    notifyWrite(folder, object);
    const node = folder === 'pods' && (object as Pod | undefined)?.spec?.nodeName;
    if (node && !names.has(node)) notifyWrite(ORPHANS);
  });
  return notifyWrite;
}

/** Whether a controller must act on this Node at startup. For example, a cordoned Node needs a taint. */
const needsControllers = ({ unschedulable, taints = [] }: NodeOptions): boolean =>
  unschedulable === true ||
  taints.some(({ key, effect }) => effect === 'NoExecute' || key.startsWith('node.kubernetes.io/'));
