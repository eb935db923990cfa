/**
 * Injects the faults from `new Cluster({ faults })` and `cluster.setFaults`. A fault only makes one part of the
 * cluster unavailable. The other components have to notice that and react by themselves.
 */
import { setDamaged } from '../containerd/images/registry-errors.ts';
import { runtimes } from '../containerd/tasks/task.ts';
import { outageListeners } from '../sim/outage-listeners.ts';
import { STEP, type Step } from '../sim/step.ts';
import { activeFaults } from './active-faults.ts';
import type { ClusterParts, ComponentSwitch } from './parts.ts';
import { switchesOf } from './switches.ts';

/** A part of the cluster that's broken or can't be reached. */
export type Fault =
  /**
   * The node is disconnected. Its containers and its kubelet keep running, but the kubelet can't reach the API server
   * or pull images until the node is back. After 50 seconds, the node is NotReady. Its Pods are deleted when they don't
   * tolerate that any longer, by default after five more minutes.
   */
  | { readonly node: string }
  /** A program or a machine is stopped, such as `kube-scheduler`. `cluster.stop` lists the names. */
  | { readonly component: string }
  /** The registry, such as `docker.io`, doesn't respond. New pulls fail after 30 seconds. */
  | { readonly registry: string }
  /** One layer of the image, such as `nginx`, is damaged in the registry. Nodes that download it reject it. */
  | { readonly image: string }
  /** The webhook doesn't respond, so the API server waits for the hook's `timeoutSeconds`. */
  | { readonly hook: string };

/** The trace events about faults. */
export interface FaultEvents {
  'fault.began': Fault;
  'fault.ended': Fault;
}

/** The names of the parts that a fault makes unreachable, such as `kubelet/node-1`, for `sim.outages`. */
function outagesOf(fault: Fault): string[] {
  if ('node' in fault)
    return [`kubelet/${fault.node}`, `containerd/${fault.node}`, `kube-proxy/${fault.node}`];
  if ('component' in fault) return [fault.component];
  if ('image' in fault) return [];
  return 'registry' in fault ? [`registry ${fault.registry}`] : [`webhook ${fault.hook}`];
}

/**
 * The textbook step (lesson) that a fault's trace events belong to, such as the image pull for a registry.
 */
function stepOf(fault: Fault): Step {
  if ('node' in fault) return 16;
  return 'registry' in fault ? 19 : 7;
}

/** A new list of faults, or one component to stop or start. */
export type FaultChange = readonly Fault[] | { readonly stop: string } | { readonly start: string };

const without = (faults: readonly Fault[], others: readonly Fault[]): Fault[] =>
  faults.filter((fault) => !others.some((other) => JSON.stringify(other) === JSON.stringify(fault)));

/** Begins and ends faults. Throws an Error if a fault names a part that the cluster doesn't have. */
export async function changeFaults(change: FaultChange, parts: ClusterParts): Promise<void> {
  const { sim, trace, kubelets } = parts;
  const switches = switchesOf(parts);
  const switchOf = (fault: Fault): ComponentSwitch | undefined => {
    if ('component' in fault) return switches.get(fault.component);
    return 'image' in fault ? damagedImageSwitch(fault.image, parts) : undefined;
  };
  const named = 'length' in change ? change : [{ component: 'stop' in change ? change.stop : change.start }];
  const nodes = kubelets.map(({ nodeName }) => nodeName);
  for (const fault of named) validateFault(fault, nodes, [...switches.keys()]);
  const before = activeFaults(sim).list;
  const after = 'length' in change ? change : [...without(before, named), ...('stop' in change ? named : [])];
  activeFaults(sim).list = after;

  const [ended, began] = [without(before, after), without(after, before)];
  const emit = trace.emitter('operator');
  for (const fault of ended)
    emit('fault.ended', switchOf(fault)?.step ?? stepOf(fault), fault, { aside: true });
  for (const fault of began)
    emit('fault.began', switchOf(fault)?.step ?? stepOf(fault), fault, { aside: true });
  sim.outages.set(after.flatMap((fault) => switchOf(fault)?.outages ?? outagesOf(fault)));
  for (const listener of outageListeners(sim)) listener();
  for (const fault of began) await switchOf(fault)?.stop?.();
  for (const fault of ended) await switchOf(fault)?.start?.();
}

function damagedImageSwitch(image: string, { sim, kubelets }: ClusterParts): ComponentSwitch {
  // All nodes use the same registry.
  const node = runtimes(sim).get(`containerd/${kubelets[0]?.nodeName}`);
  const set = (isDamaged: boolean) => () => node && setDamaged(node.images.puller.registry, image, isDamaged);
  return { step: STEP.imagePull, stop: set(true), start: set(false) };
}

function validateFault(fault: Fault, nodes: readonly string[], components: readonly string[]): void {
  const [key = '', ...others] = Object.keys(fault);
  const name = (fault as Readonly<Record<string, unknown>>)[key];
  const refuse = (why: string): never => {
    throw new Error(
      `${JSON.stringify(fault)} isn't a fault: ${why}. Write { node: 'node-1' }, { component: 'kube-scheduler' }, { registry: 'docker.io' } or { hook: 'add-team.example.com' }.`,
    );
  };
  const isPart = ['node', 'component', 'registry', 'image', 'hook'].includes(key);
  if (others.length > 0 || !isPart || typeof name !== 'string')
    return refuse("it doesn't name one part of the cluster");
  if (key === 'node' && !nodes.includes(name)) refuse(`the nodes are ${nodes.join(', ')}`);
  if (key === 'component' && !components.includes(name))
    throw new Error(
      `There's no ${name} to stop or start. Use a name such as ${components.slice(0, 12).join(', ')}.`,
    );
}
