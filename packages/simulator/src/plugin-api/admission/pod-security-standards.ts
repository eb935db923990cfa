/**
 * The checks of the Pod Security Standards, for each level and version of Kubernetes.
 * Source: k8s.io/pod-security-admission/policy, 1.36.4.
 */

import type { Container, Pod, PodSecurityContext } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';

type Violation = readonly [reason: string, detail: string];
type Check = (pod: DeepReadonly<Pod>) => Violation | undefined;

interface VersionedCheck {
  readonly level: 'baseline' | 'restricted';
  /** The variants of the check, keyed by the Kubernetes minor version that introduced each. */
  readonly since: Readonly<Record<number, Check>>;
  /** The baseline check that this one replaces. */
  readonly instead?: Check;
}

/** Lists a Pod's violations of one level of the standards. `version` is `latest` or `v1.N`. */
export function violationsOf(
  pod: DeepReadonly<Pod>,
  { level, version }: { readonly level: string; readonly version: string },
): Violation[] {
  if (level === 'privileged') return [];
  const minor = version === 'latest' ? Number.POSITIVE_INFINITY : Number(version.slice(3));
  const chosen: (VersionedCheck & { readonly check: Check })[] = [];
  for (const each of checks) {
    if (each.level === 'restricted' && level === 'baseline') continue;
    const since = Object.keys(each.since).findLast((at) => Number(at) <= minor);
    if (since !== undefined) chosen.push({ ...each, check: each.since[Number(since)] as Check });
  }
  const replaced = chosen.map(({ instead }) => instead);
  return chosen
    .filter(
      ({ level: of, since }) =>
        of === 'restricted' || !Object.values(since).some((each) => replaced.includes(each)),
    )
    .flatMap(({ check }) => {
      const violation = check(pod);
      return violation ? [violation] : [];
    });
}

type AnyContainer = DeepReadonly<Pick<Container, 'name' | 'ports' | 'securityContext' | 'lifecycle'>> &
  DeepReadonly<Pick<Container, 'livenessProbe' | 'readinessProbe' | 'startupProbe'>>;
type SecurityContext = DeepReadonly<NonNullable<Container['securityContext']>>;

const containersOf = ({ spec }: DeepReadonly<Pod>): readonly AnyContainer[] => [
  ...(spec.initContainers ?? []),
  ...spec.containers,
  ...((spec.ephemeralContainers ?? []) as readonly AnyContainer[]),
];

const quoted = (items: readonly string[]): string => items.map((item) => `"${item}"`).join(', ');
const plural = (noun: string, items: readonly unknown[]): string => (items.length === 1 ? noun : `${noun}s`);
const formatNamed = (noun: string, items: readonly string[]): string =>
  `${plural(noun, items)} ${quoted(items)}`;
const useOrUses = (users: readonly unknown[]): string => (users.length === 1 ? 'uses' : 'use');
const distinct = (items: readonly string[]): string[] => [...new Set(items)].sort();

const containersThat = (
  pod: DeepReadonly<Pod>,
  isBad: (context: SecurityContext, container: AnyContainer) => boolean,
): string[] =>
  containersOf(pod)
    .filter((container) => isBad(container.securityContext ?? {}, container))
    .map(({ name }) => name);

/** The settings that both a Pod and its containers can have. */
type SharedContext = Pick<SecurityContext, keyof SecurityContext & keyof PodSecurityContext>;

const contextsOf = (pod: DeepReadonly<Pod>): SharedContext[] =>
  [pod.spec, ...containersOf(pod)].map(({ securityContext }) => securityContext ?? {});

/** Says who has a forbidden setting, such as `pod and container "a"`. It's empty if nothing has it. */
function describeOffenders(pod: DeepReadonly<Pod>, isBad: (context: SharedContext) => boolean): string {
  const containers = containersThat(pod, isBad);
  const who = isBad(pod.spec.securityContext ?? {}) ? ['pod'] : [];
  if (containers.length > 0) who.push(formatNamed('container', containers));
  return who.join(' and ');
}

/** The forbidden types of AppArmor or seccomp profiles in a Pod, and who sets them. */
function badProfiles(pod: DeepReadonly<Pod>, field: 'appArmorProfile' | 'seccompProfile') {
  const isBad = (type: string | undefined): type is string =>
    type !== undefined && type !== 'RuntimeDefault' && type !== 'Localhost';
  const types = contextsOf(pod).map((context): string | undefined => context[field]?.type);
  return {
    types: distinct(types.filter(isBad)),
    who: describeOffenders(pod, (context) => isBad(context[field]?.type)),
  };
}

const appArmor: Check = (pod) => {
  const { types, who } = badProfiles(pod, 'appArmorProfile');
  const prefix = 'container.apparmor.security.beta.kubernetes.io/';
  const annotations = Object.entries(pod.metadata?.annotations ?? {})
    .filter(([key, value]) => key.startsWith(prefix) && !isDefault(value))
    .map(([key, value]) => `${key}=${JSON.stringify(value)}`)
    .sort();
  const values = [...types, ...annotations];
  if (values.length === 0) return undefined;
  const sources = [who, annotations.length > 0 && plural('annotation', annotations)].filter((each) => each);
  const detail = `${sources.join(' and ')} must not set AppArmor profile type to ${quoted(values)}`;
  return [plural('forbidden AppArmor profile', values), detail];
};

const isDefault = (profile: string): boolean =>
  profile === '' || profile === 'runtime/default' || profile.startsWith('localhost/');

const defaultCapabilities =
  'AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP SETGID SETPCAP SETUID SYS_CHROOT';

/** Describes the containers that add capabilities beyond `allowed`. Returns undefined if none do. */
function describeAddedCapabilities(pod: DeepReadonly<Pod>, allowed: readonly string[]): string | undefined {
  const others = ({ capabilities }: SecurityContext): string[] =>
    (capabilities?.add ?? []).filter((capability) => !allowed.includes(capability));
  const containers = containersThat(pod, (context) => others(context).length > 0);
  if (containers.length === 0) return undefined;
  const all = distinct(containersOf(pod).flatMap(({ securityContext = {} }) => others(securityContext)));
  return `${formatNamed('container', containers)} must not include ${quoted(all)} in securityContext.capabilities.add`;
}

const baselineCapabilities: Check = (pod) => {
  const detail = describeAddedCapabilities(pod, defaultCapabilities.split(' '));
  return detail ? ['non-default capabilities', detail] : undefined;
};

const restrictedCapabilities: Check = (pod) => {
  const notDroppingAll = containersThat(pod, ({ capabilities }) => !capabilities?.drop?.includes('ALL'));
  const details = [
    notDroppingAll.length > 0 &&
      `${formatNamed('container', notDroppingAll)} must set securityContext.capabilities.drop=["ALL"]`,
    describeAddedCapabilities(pod, ['NET_BIND_SERVICE']),
  ].filter((detail) => detail);
  return details.length > 0 ? ['unrestricted capabilities', details.join('; ')] : undefined;
};

const hostNamespaces: Check = ({ spec }) => {
  const shared = (['hostNetwork', 'hostPID', 'hostIPC'] as const).filter((field) => spec[field]);
  if (shared.length === 0) return undefined;
  return ['host namespaces', shared.map((field) => `${field}=true`).join(', ')];
};

const hostPaths: Check = ({ spec }) => {
  const volumes = (spec.volumes ?? []).filter(({ hostPath }) => hostPath).map(({ name }) => name);
  return volumes.length > 0 ? ['hostPath volumes', formatNamed('volume', volumes)] : undefined;
};

const hostPorts: Check = (pod) => {
  const portsOf = ({ ports = [] }: AnyContainer): string[] =>
    ports.flatMap(({ hostPort }) => (hostPort ? [String(hostPort)] : []));
  const users = containersThat(pod, (_context, container) => portsOf(container).length > 0);
  if (users.length === 0) return undefined;
  const ports = distinct(containersOf(pod).flatMap(portsOf));
  const detail = `${formatNamed('container', users)} ${useOrUses(users)} ${plural('hostPort', ports)} ${ports.join(', ')}`;
  return ['hostPort', detail];
};

const hosts: Check = (pod) => {
  const hostsOf = (container: AnyContainer): string[] => {
    const { livenessProbe, readinessProbe, startupProbe, lifecycle } = container;
    return [livenessProbe, readinessProbe, startupProbe, lifecycle?.postStart, lifecycle?.preStop].flatMap(
      (handler) => [handler?.httpGet?.host, handler?.tcpSocket?.host].filter((host) => host) as string[],
    );
  };
  const users = distinct(containersThat(pod, (_context, container) => hostsOf(container).length > 0));
  if (users.length === 0) return undefined;
  const all = distinct(containersOf(pod).flatMap(hostsOf));
  const reason = 'probe or lifecycle host';
  return [reason, `${formatNamed('container', users)} ${useOrUses(users)} ${formatNamed(reason, all)}`];
};

const privileged: Check = (pod) => {
  const containers = containersThat(pod, (context) => context.privileged === true);
  if (containers.length === 0) return undefined;
  return [
    'privileged',
    `${formatNamed('container', containers)} must not set securityContext.privileged=true`,
  ];
};

const procMount: Check = (pod) => {
  const isBad = (type: string | undefined): boolean => type !== undefined && type !== 'Default';
  const containers = containersThat(pod, (context) => isBad(context.procMount));
  if (containers.length === 0) return undefined;
  const types = containersOf(pod).map(({ securityContext }) => securityContext?.procMount);
  const bad = quoted(distinct(types.filter(isBad) as string[]));
  return [
    'procMount',
    `${formatNamed('container', containers)} must not set securityContext.procMount to ${bad}`,
  ];
};

const seLinux =
  (...allowed: readonly string[]): Check =>
  (pod) => {
    type Options = { readonly type?: string; readonly user?: string; readonly role?: string };
    const isBad = ({ type = '', user, role }: Options = {}): boolean =>
      !['', 'container_t', 'container_init_t', 'container_kvm_t', ...allowed].includes(type) ||
      Boolean(user || role);
    const all = contextsOf(pod).map(({ seLinuxOptions }) => seLinuxOptions);
    const bad = all.filter(isBad) as Options[];
    if (bad.length === 0) return undefined;
    const types = distinct(bad.filter(({ type = '' }) => isBad({ type })).map(({ type = '' }) => type));
    const data = [
      types.length > 0 && formatNamed('type', types),
      bad.some(({ user }) => user) && 'user may not be set',
      bad.some(({ role }) => role) && 'role may not be set',
    ].filter((part) => part);
    const who = describeOffenders(pod, ({ seLinuxOptions }) => isBad(seLinuxOptions));
    return ['seLinuxOptions', `${who} set forbidden securityContext.seLinuxOptions: ${data.join('; ')}`];
  };

const seccompAnnotations: Check = (pod) => {
  const annotations = pod.metadata?.annotations ?? {};
  const keys = [
    'seccomp.security.alpha.kubernetes.io/pod',
    ...containersOf(pod).map(({ name }) => `container.seccomp.security.alpha.kubernetes.io/${name}`),
  ];
  const isGood = (value: string): boolean =>
    value === 'runtime/default' || value === 'docker/default' || value.startsWith('localhost/');
  const bad = keys.flatMap((key) => {
    const value = annotations[key];
    return value === undefined || isGood(value) ? [] : [`${key}=${JSON.stringify(value)}`];
  });
  const all = distinct(bad);
  if (all.length === 0) return undefined;
  return ['seccompProfile', `${plural('forbidden annotation', all)} ${all.join(', ')}`];
};

const seccomp: Check = (pod) => {
  const { types, who } = badProfiles(pod, 'seccompProfile');
  if (types.length === 0) return undefined;
  return ['seccompProfile', `${who} must not set securityContext.seccompProfile.type to ${quoted(types)}`];
};

const restrictedSeccomp: Check = (pod) => {
  const explicit = seccomp(pod);
  if (explicit || pod.spec.securityContext?.seccompProfile) return explicit;
  const containers = containersThat(pod, ({ seccompProfile }) => !seccompProfile);
  if (containers.length === 0) return undefined;
  const fix = 'must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"';
  return ['seccompProfile', `pod or ${formatNamed('container', containers)} ${fix}`];
};

const safeSysctls = [
  [0, 'kernel.shm_rmid_forced'],
  [0, 'net.ipv4.ip_local_port_range'],
  [0, 'net.ipv4.tcp_syncookies'],
  [0, 'net.ipv4.ping_group_range'],
  [0, 'net.ipv4.ip_unprivileged_port_start'],
  [27, 'net.ipv4.ip_local_reserved_ports'],
  [29, 'net.ipv4.tcp_keepalive_time'],
  [29, 'net.ipv4.tcp_fin_timeout'],
  [29, 'net.ipv4.tcp_keepalive_intvl'],
  [29, 'net.ipv4.tcp_keepalive_probes'],
  [32, 'net.ipv4.tcp_rmem'],
  [32, 'net.ipv4.tcp_wmem'],
] as const;

const sysctls =
  (minor: number): Check =>
  ({ spec }) => {
    const safe = (name: string): boolean =>
      safeSysctls.some(([since, sysctl]) => since <= minor && sysctl === name);
    const bad = (spec.securityContext?.sysctls ?? []).map(({ name }) => name).filter((name) => !safe(name));
    return bad.length > 0 ? ['forbidden sysctls', bad.join(', ')] : undefined;
  };

const hostProcess: Check = (pod) => {
  const who = describeOffenders(pod, ({ windowsOptions }) => windowsOptions?.hostProcess === true);
  if (!who) return undefined;
  return ['hostProcess', `${who} must not set securityContext.windowsOptions.hostProcess=true`];
};

const privilegeEscalation: Check = (pod) => {
  const containers = containersThat(pod, (context) => context.allowPrivilegeEscalation !== false);
  if (containers.length === 0) return undefined;
  const detail = `${formatNamed('container', containers)} must set securityContext.allowPrivilegeEscalation=false`;
  return ['allowPrivilegeEscalation != false', detail];
};

const safeVolumes =
  'configMap csi downwardAPI emptyDir ephemeral image persistentVolumeClaim projected secret'.split(' ');

const volumeTypes: Check = ({ spec }) => {
  const typeOf = (volume: object): string =>
    Object.keys(volume).find((key) => key !== 'name' && (volume as Record<string, unknown>)[key]) ??
    'unknown';
  const bad = (spec.volumes ?? []).filter((volume) => !safeVolumes.includes(typeOf(volume)));
  if (bad.length === 0) return undefined;
  const names = bad.map(({ name }) => name);
  const types = formatNamed('restricted volume type', distinct(bad.map(typeOf)));
  return ['restricted volume types', `${formatNamed('volume', names)} ${useOrUses(names)} ${types}`];
};

const nonRoot: Check = (pod) => {
  const reason = 'runAsNonRoot != true';
  const podSetting = pod.spec.securityContext?.runAsNonRoot;
  const who = describeOffenders(pod, ({ runAsNonRoot }) => runAsNonRoot === false);
  if (who) return [reason, `${who} must not set securityContext.runAsNonRoot=false`];
  const unset = podSetting ? [] : containersThat(pod, (context) => context.runAsNonRoot === undefined);
  if (unset.length === 0) return undefined;
  return [reason, `pod or ${formatNamed('container', unset)} must set securityContext.runAsNonRoot=true`];
};

const rootUser: Check = (pod) => {
  const who = describeOffenders(pod, ({ runAsUser }) => runAsUser === 0);
  return who ? ['runAsUser=0', `${who} must not set runAsUser=0`] : undefined;
};

/** Skips the check for Windows Pods, which don't have these settings. */
const unlessWindows =
  (check: Check): Check =>
  (pod) =>
    pod.spec.os?.name === 'windows' ? undefined : check(pod);
/** Skips the check for Pods with their own user namespace, because root is an ordinary user outside of it. */
const unlessUserNamespace =
  (check: Check): Check =>
  (pod) =>
    pod.spec.hostUsers === false ? undefined : check(pod);

/** All checks, with the baseline ones first. Each level is sorted by the checks' upstream names. */
const checks: readonly VersionedCheck[] = [
  { level: 'baseline', since: { 0: appArmor } },
  { level: 'baseline', since: { 0: baselineCapabilities } },
  { level: 'baseline', since: { 0: hostNamespaces } },
  { level: 'baseline', since: { 0: hostPaths } },
  { level: 'baseline', since: { 0: hostPorts } },
  { level: 'baseline', since: { 34: hosts } },
  { level: 'baseline', since: { 0: privileged } },
  { level: 'baseline', since: { 0: procMount, 35: unlessUserNamespace(procMount) } },
  { level: 'baseline', since: { 0: seLinux(), 31: seLinux('container_engine_t') } },
  { level: 'baseline', since: { 0: seccompAnnotations, 19: seccomp } },
  { level: 'baseline', since: { 0: sysctls(0), 27: sysctls(27), 29: sysctls(29), 32: sysctls(32) } },
  { level: 'baseline', since: { 0: hostProcess } },
  { level: 'restricted', since: { 8: privilegeEscalation, 25: unlessWindows(privilegeEscalation) } },
  {
    level: 'restricted',
    since: { 22: restrictedCapabilities, 25: unlessWindows(restrictedCapabilities) },
    instead: baselineCapabilities,
  },
  { level: 'restricted', since: { 35: procMount }, instead: procMount },
  { level: 'restricted', since: { 0: volumeTypes }, instead: hostPaths },
  { level: 'restricted', since: { 0: nonRoot, 35: unlessUserNamespace(nonRoot) } },
  { level: 'restricted', since: { 23: rootUser, 35: unlessUserNamespace(rootUser) } },
  {
    level: 'restricted',
    since: { 19: restrictedSeccomp, 25: unlessWindows(restrictedSeccomp) },
    instead: seccomp,
  },
];
