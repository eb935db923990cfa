/**
 * Applies a Pod's security context and settings such as `hostNetwork` to its pause container's config.json.
 * Source: containerd 2.1, internal/cri/server/sandbox_run.go and podsandbox/sandbox_run_linux.go.
 */

import { CriError } from '../../api/types/cri-v1.ts';
import type { OciSpec } from '../../runc/oci-spec.ts';
import type { SandboxConfig } from '../tasks/task.ts';
import { volatileDirectory } from './oci-spec.ts';
import { checkSeLinuxLevel, idMappings, userOf } from './security-context.ts';

/** Applies the Pod's settings to the sandbox's config.json. An invalid setting throws a CriError. */
export function securedSandboxSpec(id: string, spec: OciSpec, { linux: requested }: SandboxConfig): OciSpec {
  const { namespaceOptions, runAsUser, runAsGroup, privileged, selinuxOptions } = requested.securityContext;
  const { user: name = '', role = '', type = '', level } = selinuxOptions ?? {};
  checkSeLinuxLevel(
    selinuxOptions,
    `failed to start sandbox "${id}": failed to generate sandbox container spec: failed to init selinux options &SELinuxOption{User:${name},Role:${role},Type:${type},Level:${level},}`,
  );
  if (runAsGroup && !runAsUser)
    throw new CriError(
      'Unknown',
      `failed to start sandbox "${id}": failed to generate sandbox container spec options: failed to generate user string: user group "${runAsGroup.value}" is specified without user`,
    );
  const { network, pid, ipc } = namespaceOptions;
  const modes: Record<string, string | undefined> = { network, uts: network, pid, ipc };
  const namespaces = spec.linux.namespaces.filter(({ type }) => modes[type] !== 'NODE');
  const mappings = idMappings(namespaceOptions);
  const sysctl = { ...(!network && spec.linux.sysctl) };
  if (mappings) {
    namespaces.push({ type: 'user', path: `${volatileDirectory(id)}/pinned-namespaces/user` });
    delete sysctl['net.ipv4.ping_group_range'];
  }
  const { user } = spec.process;
  const { hostname: _, ...withoutHostname } = spec;
  const { seccomp: __, ...withoutSeccomp } = spec.linux;
  return {
    ...(network ? withoutHostname : spec),
    mounts: spec.mounts.map((mount) => {
      const { destination, options } = mount;
      if (ipc && destination === '/dev/shm') return { ...mount, source: destination };
      return privileged && destination === '/sys' ? { ...mount, options: options.with(-1, 'rw') } : mount;
    }),
    process: {
      ...spec.process,
      user: userOf(
        { ...requested.securityContext, supplementalGroups: [] },
        user.uid,
        runAsUser ? {} : { [user.uid]: user.gid },
      ),
    },
    linux: {
      ...(privileged ? withoutSeccomp : spec.linux),
      ...mappings,
      namespaces,
      sysctl: { ...sysctl, ...requested.sysctls },
    },
  };
}
