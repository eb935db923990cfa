/** The kernel state of a node: process IDs, cgroups and namespace IDs. */
import { Cgroup } from '../../linux/cgroup.ts';
import { type Directory, directory, file, makeDirectories } from '../../linux/files.ts';
import { nodeNamespaces } from '../../linux/proc.ts';
import { type LinuxProcess, PidNamespace } from '../../linux/process.ts';
import { cgroupSettings } from '../../runc/cgroup-settings.ts';
import { type Node, nodeNameOf, type Sandbox, type Task, tasksIn } from '../tasks/task.ts';

export interface Kernel {
  readonly pids: PidNamespace<LinuxProcess>;
  /** The newest process of systemd and of each service, by name. A process may have exited. */
  readonly daemons: Map<string, LinuxProcess>;
  readonly uts: { hostname: string };
  readonly kernelLog: string[];
  readonly nodeName: string;
}

const kernels = new WeakMap<Node, Kernel>();
const cgroups = new WeakMap<Sandbox | Task, Cgroup>();
const podCgroups = new WeakMap<Sandbox, Cgroup>();

export function kernelOf(node: Node): Kernel {
  const kernel = kernels.get(node) ?? {
    pids: new PidNamespace(undefined, node.runc),
    uts: { hostname: nodeNameOf(node) },
    daemons: new Map(),
    kernelLog: [],
    nodeName: nodeNameOf(node),
  };
  kernels.set(node, kernel);
  return kernel;
}

export const sandboxOf = (owner: Sandbox | Task): Sandbox => ('sandbox' in owner ? owner.sandbox : owner);

/** Returns the cgroup of a container or of a sandbox's pause process, and creates it on first use. */
export function cgroupOf(node: Node, owner: Sandbox | Task): Cgroup {
  const cached = cgroups.get(owner);
  if (cached) return cached;
  const cgroup = new Cgroup(node.sim, owner.spec.linux.cgroupsPath, podCgroup(node, sandboxOf(owner)));
  cgroups.set(owner, cgroup);
  applyResources(node, owner);
  return cgroup;
}

/** Writes the limits of the container's spec into its cgroup, and the new totals into the Pod's. */
export function applyResources(node: Node, owner: Sandbox | Task): void {
  const sandbox = sandboxOf(owner);
  const all = tasksIn(node, sandbox)
    .filter(({ state }) => state !== 'CONTAINER_EXITED')
    .map(({ spec }) => spec.linux.resources);
  // A Pod only has a limit if all of its containers do.
  const total = (limits: readonly (number | undefined)[]): number | 'max' =>
    limits.reduce<number>((sum, limit) => sum + (limit || Number.NaN), 0) || 'max';
  const pod = podCgroup(node, sandbox);
  if (all.length > 0) {
    pod.write('memory.max', String(total(all.map(({ memory }) => memory?.limit))));
    pod.write('cpu.max', String(total(all.map(({ cpu }) => cpu.quota))));
    // The kubelet maps shares (2–262,144) to a weight (1–10,000) linearly, unlike runc.
    // Source: pkg/kubelet/cm, `getCPUWeight`.
    const shares = all.reduce((sum, { cpu }) => sum + cpu.shares, 0);
    pod.write('cpu.weight', String(1 + Math.floor(((Math.min(shares, 262_144) - 2) * 9_999) / 262_142)));
  }
  for (const [name, value] of cgroupSettings(owner.spec.linux.resources))
    cgroupOf(node, owner).write(name, value);
}

function podCgroup({ sim }: Node, sandbox: Sandbox): Cgroup {
  const cgroup = podCgroups.get(sandbox) ?? new Cgroup(sim, sandbox.config.linux.cgroupParent);
  podCgroups.set(sandbox, cgroup);
  return cgroup;
}

/** Lists a node's ready sandboxes and running containers. */
export const runningOn = ({ sandboxes, tasks }: Node): (Sandbox | Task)[] =>
  [...sandboxes.values(), ...tasks.values()].filter(
    ({ state }) => state === 'SANDBOX_READY' || state === 'CONTAINER_RUNNING',
  );

/** Builds the node's /sys/fs/cgroup, with a folder for each running container and for its Pod. */
export function cgroupTree(node: Node): Directory {
  const root = directory();
  for (const qosClass of ['besteffort', 'burstable']) makeDirectories(root, `/kubepods/${qosClass}`);
  const cgroupsOf = (owner: Sandbox | Task) => [cgroupOf(node, owner), podCgroup(node, sandboxOf(owner))];
  for (const cgroup of runningOn(node).flatMap(cgroupsOf)) {
    const { entries } = makeDirectories(root, cgroup.path);
    for (const [name, content] of cgroup.files()) entries.set(name, content);
    entries.set('cgroup.procs', file([...cgroup.members].map(({ hostPid }) => `${hostPid}\n`).join('')));
  }
  return root;
}

/** Finds the container or sandbox that owns the namespace at a path such as `/proc/616/ns/pid`. */
export function ownerOfNamespace(node: Node, sandbox: Sandbox, path: string): Sandbox | Task {
  const owns = ({ id }: Task) =>
    path.startsWith(`/proc/${node.runc.pid(id)}/`) && node.runc.containers.has(id);
  return tasksIn(node, sandbox).find(owns) ?? sandbox;
}

const FIRST_NAMESPACE = 4_026_532_000;
const specTypes: Readonly<Record<string, string>> = { mnt: 'mount', net: 'network' };

/** Returns the inode number of each of a container's namespaces. Equal numbers mean a shared namespace. */
export function namespacesOf(node: Node, owner: Sandbox | Task): Record<string, number> {
  return Object.fromEntries(
    Object.entries(nodeNamespaces).map(([name, hostInode], index) => {
      const requested = owner.spec.linux.namespaces.find(({ type }) => type === (specTypes[name] ?? name));
      if (!requested) return [name, hostInode];
      if (!requested.path?.startsWith('/proc/'))
        return [name, FIRST_NAMESPACE + node.runc.pid(owner.id) + index];
      return [
        name,
        namespacesOf(node, ownerOfNamespace(node, sandboxOf(owner), requested.path))[name] ?? hostInode,
      ];
    }),
  );
}
