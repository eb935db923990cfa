/**
 * Applies a container's security context to its config.json.
 * Source: containerd 2.1, internal/cri/opts/spec_opts.go (`WithCapabilities`), internal/cri/server/container_create.go;
 * a recording of a real container with restricted privileges (recordings/story/runc.json).
 */

import type { DeepReadonly } from '../../api/object.ts';
import {
  CriError,
  type LinuxContainerSecurityContext,
  type NamespaceOptions,
} from '../../api/types/cri-v1.ts';
import { systemGroups } from '../../linux/accounts.ts';
import { everyCapability, type SeccompProfile } from '../../linux/credentials.ts';
import { diskOf } from '../../linux/machine.ts';
import type { OciMount, OciNamespace, OciSpec } from '../../runc/oci-spec.ts';
import { volumesDirectory, volumesOf, workingDirectoryOf } from '../images/image-folders.ts';
import type { ImageSettings } from '../images/registry.ts';
import { type Node, nodeNameOf, type Task } from '../tasks/task.ts';
import { devices as denyAll } from './oci-spec.ts';

const ALL = 'CAP_ALL';

type RequestedSecurity = DeepReadonly<LinuxContainerSecurityContext>;
type RequestedUser = Pick<RequestedSecurity, 'runAsUser' | 'runAsGroup' | 'supplementalGroups'>;
type OciUser = OciSpec['process']['user'];

/** Returns the container's final config.json. Throws a CriError if a setting can't be applied. */
export async function securedSpec(node: Node, task: Task): Promise<OciSpec> {
  const { spec, config, image } = task;
  const requested = config.linux.securityContext;
  checkSeLinuxLevel(
    requested.selinuxOptions,
    `failed to generate container "${task.id}" spec: failed to generate spec opts`,
  );
  if (requested.apparmor && requested.apparmor.profileType !== 'Unconfined')
    throw new CriError(
      'Unknown',
      'failed to get container spec opts: failed to generate apparmor spec opts: apparmor is not supported',
    );
  const { process } = spec;
  const { maskedPaths = [], readonlyPaths = [], ...linux } = spec.linux;
  const granted = requested.privileged
    ? everyCapability
    : resolveCapabilities(process.capabilities.bounding ?? [], requested.capabilities);
  const seccomp = await seccompOf(node, requested, granted);
  const devices =
    requested.privileged || config.devices?.length
      ? (await node.sim.load(() => import('./container-devices.ts'))).devicesOf(node, task)
      : { files: [], rules: denyAll };
  const resources = { ...linux.resources, devices: devices.rules };
  const mounts = mountsOf(task, withImageVolumes(node, task));
  const rootfsPropagation = ['rshared', 'rslave'].find((mode) =>
    mounts.some(({ options }) => options.includes(mode)),
  );
  const imageUser = Number.parseInt(image.settings.user ?? '0', 10);
  return {
    ...spec,
    process: {
      ...(config.tty && { terminal: true }),
      ...process,
      env: environmentOf(node, task),
      cwd: config.workingDir ?? workingDirectoryOf(image) ?? process.cwd,
      user: userOf(requested, imageUser, { ...systemGroups, ...image.settings.groups }),
      capabilities: granted.length > 0 ? { bounding: granted, effective: granted, permitted: granted } : {},
      ...(requested.noNewPrivs && { noNewPrivileges: true }),
    },
    root: { ...spec.root, ...(requested.readonlyRootfs && { readonly: true }) },
    mounts,
    linux: {
      ...linux,
      resources,
      ...idMappings(requested.namespaceOptions),
      namespaces: namespacesFor(node, task),
      ...(rootfsPropagation && { rootfsPropagation }),
      ...(seccomp && { seccomp }),
      ...(devices.files.length > 0 && { devices: devices.files }),
      ...(!requested.privileged && maskedPaths.length > 0 && { maskedPaths, readonlyPaths }),
    },
  };
}

/**
 * Throws a CriError if an SELinux level, such as `s0:c1,c2`, is malformed. containerd checks the format even
 * on nodes like ours, where SELinux is off.
 * Source: server/helpers_linux.go.
 */
export function checkSeLinuxLevel(options: RequestedSecurity['selinuxOptions'], errorPrefix: string): void {
  const level = options?.level;
  if (level && !/^s\d(-s\d)?(:c\d{1,4}(\.c\d{1,4})?(,c\d{1,4}(\.c\d{1,4})?)*)?$/.test(level))
    throw new CriError('Unknown', `${errorPrefix}: the format of 'level' "${level}" is not correct`);
}

/** Returns a process's user and group ids. The `groups` parameter lists each user's primary group. */
export function userOf(requested: RequestedUser, imageUid: number, groups: ImageSettings['groups']): OciUser {
  const { runAsUser, runAsGroup, supplementalGroups = [] } = requested;
  const uid = Number(runAsUser?.value ?? imageUid);
  const gid = Number(runAsGroup?.value ?? groups?.[uid] ?? 0);
  const additionalGids = [...new Set([gid, ...supplementalGroups.map(Number)])].sort((a, b) => a - b);
  return { uid, gid, additionalGids };
}

export function idMappings({
  usernsOptions,
}: DeepReadonly<NamespaceOptions>): Pick<OciMount, 'uidMappings' | 'gidMappings'> | undefined {
  if (!usernsOptions) return undefined;
  const [uidMappings = [], gidMappings = []] = [usernsOptions.uids, usernsOptions.gids].map((ranges) =>
    ranges.map(({ hostId, length }) => ({ containerID: 0, hostID: hostId, size: length })),
  );
  return { uidMappings, gidMappings };
}

async function seccompOf(
  node: Node,
  { seccomp, privileged }: RequestedSecurity,
  bounding: readonly string[],
): Promise<SeccompProfile | undefined> {
  if (privileged || seccomp.profileType === 'Unconfined') return undefined;
  const { defaultProfile, localhostProfile } = await node.sim.load(() => import('./seccomp-profiles.ts'));
  return seccomp.localhostRef
    ? localhostProfile(diskOf(node.sim, nodeNameOf(node)), seccomp.localhostRef)
    : defaultProfile(bounding);
}

/** The container's environment variables. If a variable is set twice, the later value wins. */
function environmentOf(node: Node, { spec, config }: Task): string[] {
  const lines = spec.process.env.map((line) => (line === 'HOSTNAME=' ? line + nodeNameOf(node) : line));
  if (config.tty) lines.splice(1, 0, 'TERM=xterm');
  return [...new Map(lines.map((line) => [line.split('=')[0], line])).values()];
}

function namespacesFor({ runc, tasks }: Node, { spec, config, sandbox }: Task): OciNamespace[] {
  const { privileged, namespaceOptions } = config.linux.securityContext;
  const { pid, targetId, usernsOptions } = namespaceOptions;
  const state = targetId && (tasks.get(targetId)?.state ?? 'CONTAINER_UNKNOWN');
  if (state && state !== 'CONTAINER_RUNNING')
    throw new CriError(
      'Unknown',
      `invalid target container: container "${targetId}" is not running - in state ${state}`,
    );
  const joined = (type: 'pid' | 'user', id = sandbox.id): OciNamespace => ({
    type,
    path: `/proc/${runc.pid(id)}/ns/${type}`,
  });
  return [
    ...spec.linux.namespaces
      .filter(({ type }) => type !== 'cgroup' || !privileged)
      .map((namespace) =>
        namespace.type === 'pid' && pid !== 'CONTAINER' ? joined('pid', targetId) : namespace,
      ),
    ...(usernsOptions ? [joined('user')] : []),
  ];
}

const imageVolumeDirectory = (sandboxId: string, imageId: string): string =>
  `/run/containerd/io.containerd.grpc.v1.cri/image-volumes/${sandboxId}/${imageId.replace('sha256:', '')}`;

const propagations = { PROPAGATION_HOST_TO_CONTAINER: 'rslave', PROPAGATION_BIDIRECTIONAL: 'rshared' };

/** Mounts one new folder per `VOLUME` path in the image's Dockerfile, unless the Pod mounts something there. */
function withImageVolumes({ random }: Node, { id, spec, config, image }: Task): OciMount[] {
  const mounts = [...spec.mounts];
  const depth = (path: string): number => path.split('/').length;
  for (const destination of volumesOf(image)) {
    if (config.mounts.some(({ containerPath }) => containerPath.replace(/\/$/, '') === destination)) continue;
    const deeper = mounts.findIndex(
      (mount) => mount.type === 'bind' && depth(mount.destination) > depth(destination),
    );
    mounts.splice(deeper < 0 ? mounts.length : deeper, 0, {
      destination,
      type: 'bind',
      source: `${volumesDirectory(id)}/${random.hex(64)}`,
      options: ['rbind', 'rprivate', 'rw'],
      ...idMappings(config.linux.securityContext.namespaceOptions),
    });
  }
  return mounts;
}

function mountsOf({ config, sandbox }: Task, mounts: readonly OciMount[]): OciMount[] {
  const { privileged, readonlyRootfs, namespaceOptions } = config.linux.securityContext;
  return mounts.flatMap((mount) => {
    const { destination, source, type, options } = mount;
    const replaceOption = (before: string, after: string): OciMount => ({
      ...mount,
      options: options.map((option) => (option === before ? after : option)),
    });
    const requested = config.mounts.find(({ containerPath }) => containerPath === destination);
    // Drop containerd's default mount if the Pod mounts its own volume at the same `destination`.
    if (requested && requested.hostPath !== source) return [];
    if (requested?.image) {
      const folder = imageVolumeDirectory(sandbox.id, requested.image.image);
      return { ...mount, source: requested.imageSubPath ? `${folder}/${requested.imageSubPath}` : folder };
    }
    if (requested)
      return {
        ...(requested.propagation ? replaceOption('rprivate', propagations[requested.propagation]) : mount),
        ...(requested.recursiveReadOnly && replaceOption('ro', 'rro')),
        ...idMappings(namespaceOptions),
      };
    if (destination === '/dev/shm' && namespaceOptions.ipc) return { ...mount, source: destination };
    if (type !== 'bind') return privileged ? replaceOption('ro', 'rw') : mount;
    if (!destination.startsWith('/etc/')) return mount;
    return { ...(readonlyRootfs ? replaceOption('rw', 'ro') : mount), ...idMappings(namespaceOptions) };
  });
}

/**
 * Applies `capabilities.add` and `capabilities.drop` to the default Linux capabilities. `ALL` is handled
 * first, so you can drop `ALL` and then add single capabilities. If both lists name a capability, `drop`
 * wins.
 */
function resolveCapabilities(
  byDefault: readonly string[],
  requested: RequestedSecurity['capabilities'],
): string[] {
  const capabilities = (names: readonly string[] = []): string[] =>
    names.map((name) => `CAP_${name.toUpperCase()}`);
  const [added, dropped] = [
    capabilities(requested?.addCapabilities),
    capabilities(requested?.dropCapabilities),
  ];
  const base = dropped.includes(ALL) ? [] : added.includes(ALL) ? everyCapability : byDefault;
  return [...new Set([...base, ...added])].filter((name) => name !== ALL && !dropped.includes(name));
}
