/** Which kernel settings a Pod may change. Source: pkg/kubelet/sysctl, 1.36.4. */

import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';

/** These sysctls don't affect other Pods. Any others have to be allowed in the kubelet's configuration. */
const safe = [
  'kernel.shm_rmid_forced',
  'net.ipv4.ip_local_port_range',
  'net.ipv4.ip_local_reserved_ports',
  'net.ipv4.ip_unprivileged_port_start',
  'net.ipv4.ping_group_range',
  'net.ipv4.tcp_fin_timeout',
  'net.ipv4.tcp_keepalive_intvl',
  'net.ipv4.tcp_keepalive_probes',
  'net.ipv4.tcp_keepalive_time',
  'net.ipv4.tcp_rmem',
  'net.ipv4.tcp_syncookies',
  'net.ipv4.tcp_wmem',
];

/** The Pod's sysctls by name. Slashes in a name become dots: `net/ipv4/x` becomes `net.ipv4.x`. */
export const sysctlsOf = ({ spec }: ReadonlyPod): Record<string, string> =>
  Object.fromEntries(
    spec.securityContext?.sysctls?.map(({ name, value }) => [name.replaceAll('/', '.'), value]) ?? [],
  );

export const unsafeSysctl = (pod: ReadonlyPod): string | undefined =>
  Object.keys(sysctlsOf(pod)).find((name) => !safe.includes(name));
