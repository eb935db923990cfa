/**
 * A sandbox that has more than the defaults, and one that can't be set up.
 * Source: containerd 2.1, internal/cri/server/sandbox_run.go and podsandbox/sandbox_run_linux.go.
 */
import { CriError, type PodSandboxConfig } from '../api/cri-v1.ts';
import type { DeepReadonly } from '../api/object.ts';
import type { SandboxNetwork } from '../cni/cni.ts';
import type { PortMapping } from '../cni/plugin.ts';
import { forgetNetwork, removeNetwork } from '../cni/remove.ts';
import { podMemoryLimit } from '../linux/pod-cgroups.ts';
import type { OciNamespace, OciSpec } from '../runc/oci-spec.ts';
import { ensureRemoved } from '../runc/rare-commands.ts';
import { failCreate, OUT_OF_MEMORY } from './failed-create.ts';
import { PAUSE_IMAGE, volatileDirectory } from './oci-spec.ts';
import { checkLevel, idMappings, userOf } from './security-context.ts';
import { IDLE_BYTES, type Node, nodeNameOf } from './task.ts';

export const portsForCni = ({ portMappings = [] }: DeepReadonly<PodSandboxConfig>): PortMapping[] =>
  portMappings.map(({ hostPort, containerPort, protocol, hostIp = '' }) => ({
    HostPort: hostPort,
    ContainerPort: containerPort,
    Protocol: protocol.toLowerCase(),
    HostIP: hostIp,
  }));

/** Returns the spec for pause. Rejects with a CriError if pause can't start. */
export async function prepare(
  node: Node,
  id: string,
  plain: OciSpec,
  config: DeepReadonly<PodSandboxConfig>,
): Promise<OciSpec> {
  const spec = securedSandboxSpec(id, plain, config);
  // pause has no limit of its own, but it's in the Pod's cgroup.
  if (podMemoryLimit(node.sim, nodeNameOf(node), config.linux.cgroupParent) >= IDLE_BYTES) return spec;
  const message = await failCreate(node, id, spec, OUT_OF_MEMORY);
  await ensureRemoved(node.runc, id);
  throw new CriError('Unknown', `failed to start sandbox "${id}": ${message}`);
}

function securedSandboxSpec(
  id: string,
  spec: OciSpec,
  { linux: asked }: DeepReadonly<PodSandboxConfig>,
): OciSpec {
  const { namespaceOptions, runAsUser, privileged } = asked.securityContext;
  const { selinuxOptions } = asked.securityContext;
  const { user: name = '', role = '', type = '', level } = selinuxOptions ?? {};
  checkLevel(
    selinuxOptions,
    `failed to start sandbox "${id}": failed to generate sandbox container spec: failed to init selinux options &SELinuxOption{User:${name},Role:${role},Type:${type},Level:${level},}`,
  );
  const { network, pid, ipc } = namespaceOptions;
  const modes: Partial<Record<OciNamespace['type'], string | undefined>> = {
    network,
    uts: network,
    pid,
    ipc,
  };
  const namespaces = spec.linux.namespaces.filter(({ type }) => modes[type] !== 'NODE');
  const mappings = idMappings(namespaceOptions);
  const {
    hostname = '',
    linux: { sysctl: usual, seccomp, ...linux },
    ...rest
  } = spec;
  const sysctl = { ...(!network && usual) };
  if (mappings) {
    namespaces.push({ type: 'user', path: `${volatileDirectory(id)}/pinned-namespaces/user` });
    delete sysctl['net.ipv4.ping_group_range'];
  }
  const { user } = spec.process;
  return {
    ...rest,
    ...(!network && { hostname }),
    mounts: spec.mounts.map((mount) => {
      const { destination, options } = mount;
      if (ipc && destination === '/dev/shm') return { ...mount, source: destination };
      return privileged && destination === '/sys' ? { ...mount, options: options.with(-1, 'rw') } : mount;
    }),
    process: {
      ...spec.process,
      // pause doesn't get the Pod's supplemental groups.
      user: userOf(
        { ...asked.securityContext, supplementalGroups: [] },
        user.uid,
        runAsUser ? {} : { [user.uid]: user.gid },
      ),
    },
    linux: {
      ...linux,
      ...mappings,
      namespaces,
      sysctl: { ...sysctl, ...asked.sysctls },
      ...(seccomp && !privileged && { seccomp }),
    },
  };
}

/** Gives back what a failed sandbox has taken. Returns the error for the kubelet. */
export async function abandon(
  { sim, cni }: Node,
  network: SandboxNetwork | undefined,
  error: unknown,
): Promise<CriError> {
  if (network) {
    const { id } = network;
    // The plugin that failed to add the network may fail again. Its namespace is removed anyway.
    await sim.inStep(18, () => removeNetwork(cni, network)).catch(() => forgetNetwork(cni, id));
  }
  if (error instanceof CriError && error.message.startsWith('failed to start sandbox')) return error;
  if (error instanceof CriError)
    return new CriError(
      error.code,
      `failed to get sandbox image "${PAUSE_IMAGE}": failed to pull image "${PAUSE_IMAGE}": ${error.message}`,
    );
  return new CriError(
    'Unknown',
    `failed to setup network for sandbox "${network?.id}": ${(error as Error).message}`,
  );
}
