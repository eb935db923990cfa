/**
 * A node's own processes: systemd, the kubelet, containerd, and a shim for each sandbox. They're created
 * lazily, once a shell on the node or a `hostPID` container could see them.
 * Source: the kubeadm and containerd unit files; containerd 2.1, core/runtime/v2/shim.go.
 */
import { Cgroup } from '../../linux/cgroup.ts';
import { superuser } from '../../linux/credentials.ts';
import { MountNamespace } from '../../linux/mounts.ts';
import { nodeNamespaces } from '../../linux/proc.ts';
import { LinuxProcess, ProcessGroup } from '../../linux/process.ts';
import { type Micros, micros } from '../../sim/time.ts';
import { execute } from '../../userland/execute.ts';
import { handleShimExit } from '../tasks/container-exit.ts';
import type { Node, Sandbox } from '../tasks/task.ts';
import { kernelOf, runningOn, sandboxOf } from './kernel.ts';
import { nodeFiles } from './node-files.ts';
import { createPodNetwork, type WakeServers } from './pod-network.ts';
import { failureOf, isStopped, serviceOf, services, startOrStopUnit } from './units.ts';

interface Daemon {
  readonly line: string;
  readonly cgroup: string;
  /** The process ID. Defaults to the next free one. */
  readonly pid?: number | undefined;
  /** The start time. Defaults to now. */
  readonly since?: Micros;
}

const BOOT = micros(0);
const INIT: Daemon = { line: '/sbin/init', cgroup: '/init.scope', pid: 1, since: BOOT };

/** How far a shim's PID is below its pause process's. `runc create` uses the PIDs in between. */
const PIDS_BEFORE_PAUSE = 8;

/**
 * Starts or ends systemd, the services and the shims as needed. Call it after starting containers' processes.
 */
export function runNodeProcesses(node: Node, wake: WakeServers): void {
  const { daemons } = kernelOf(node);
  const start = (daemon: Daemon, onExit?: () => Promise<void>): LinuxProcess =>
    startDaemon(node, wake, daemon, onExit);
  if (!daemons.has('init')) daemons.set('init', start(INIT));
  for (const [unit, { line, pid, restartAfter }] of Object.entries(services)) {
    const previous = daemons.get(unit);
    const isDown = isStopped(node, unit) || failureOf(node, unit) !== undefined;
    if (isDown) previous?.exit();
    if (previous?.isAlive || isDown) continue;
    const daemon = {
      line: serviceOf(node, unit)?.commandLine ?? line,
      cgroup: `/system.slice/${unit}.service`,
      ...(!previous && { pid, since: BOOT }),
    };
    const restart = async (): Promise<void> => {
      if (isStopped(node, unit)) return;
      await startOrStopUnit(node, 'stop', unit);
      await node.sim.sleep(restartAfter);
      await startOrStopUnit(node, 'start', unit);
    };
    daemons.set(unit, start(daemon, restart));
  }
  for (const owner of runningOn(node)) {
    const sandbox = sandboxOf(owner);
    sandbox.shim ??= start(shimOf(node, sandbox), () => handleShimExit(node, sandbox));
    if (owner.processes) owner.processes.shim = sandbox.shim;
  }
}

const shimOf = ({ runc }: Node, { id, createdAt }: Sandbox): Daemon => ({
  line: `/usr/bin/containerd-shim-runc-v2 -namespace k8s.io -id ${id} -address /run/containerd/containerd.sock`,
  cgroup: '/system.slice/containerd.service',
  pid: runc.containers.has(id) ? runc.pid(id) - PIDS_BEFORE_PAUSE : undefined,
  since: createdAt,
});

/** A new group of processes that run directly on the node, with its files, network and namespaces. */
export function createHostGroup(node: Node, wake: WakeServers): ProcessGroup {
  const { sim } = node;
  const files = new MountNamespace(sim, nodeFiles(node), false, 'ext4');
  return new ProcessGroup({
    ...kernelOf(node),
    sim,
    files,
    network: createPodNetwork(node, undefined, files, wake),
    image: { repository: 'library/debian', tag: 'latest' },
    namespaces: nodeNamespaces,
    execute,
  });
}

function startDaemon(
  node: Node,
  wake: WakeServers,
  daemon: Daemon,
  onExit?: () => Promise<void>,
): LinuxProcess {
  const { sim } = node;
  const { line, cgroup, pid, since } = daemon;
  const group = createHostGroup(node, wake).with({ cgroup: new Cgroup(sim, cgroup) });
  group.catchingUp = since;
  const process = new LinuxProcess(
    group,
    {
      argv: line.split(' '),
      environment: new Map(),
      cwd: '/',
      user: superuser,
      ...(pid && { hostPid: pid }),
    },
    kernelOf(node).daemons.get('init'),
  );
  sim.spawn(`${node.name} process ${process.pid}`, async () => {
    await process.run(() => process.waitForSignal());
    await onExit?.();
  });
  return process;
}
