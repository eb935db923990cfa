/**
 * Why `runc create` can fail for a sandbox: too little memory, or a sysctl's value that the kernel refuses.
 * Source: runc 1.3, libcontainer/standard_init_linux.go; Linux, net/ipv4/sysctl_net_ipv4.c.
 */
import { CriError } from '../../api/types/cri-v1.ts';
import type { OciSpec } from '../../runc/oci-spec.ts';
import { ensureRemoved } from '../../runc/rare-commands.ts';
import { type CreateFailure, failCreate, OUT_OF_MEMORY } from './failed-create.ts';
import type { Node } from './task.ts';

const INT_MAX = 2_147_483_647;
const PORT_MAX = 65_535;

/** The valid range of each sysctl's numbers, and how many it takes. Other sysctls take one 32-bit number. */
const ranges: Readonly<Record<string, readonly [min: number, max: number, count?: number]>> = {
  'kernel.shm_rmid_forced': [0, 1],
  'net.ipv4.ip_local_port_range': [1, PORT_MAX, 2],
  'net.ipv4.ip_unprivileged_port_start': [0, PORT_MAX],
  'net.ipv4.ping_group_range': [0, 4_294_967_294, 2],
  'net.ipv4.tcp_keepalive_probes': [0, 255],
  'net.ipv4.tcp_rmem': [1, INT_MAX, 3],
  'net.ipv4.tcp_syncookies': [0, 255],
  'net.ipv4.tcp_wmem': [1, INT_MAX, 3],
};

function isPortRange(text: string): boolean {
  const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(text) ?? [];
  return Number(first) <= Number(last) && Number(last) <= PORT_MAX;
}

function isAccepted(name: string, value: string): boolean {
  if (value === '') return true;
  if (name.endsWith('reserved_ports'))
    return value
      .replace(/[,\n]$/, '')
      .split(',')
      .every(isPortRange);
  const [min, max, count = 1] = ranges[name] ?? [-INT_MAX, INT_MAX];
  const words = value.trim().split(/\s+/).slice(0, count);
  if (name.endsWith('port_range') && Number(words[0]) > Number(words[1])) return false;
  return words.every(
    (word) => /^(-?\d+|0x[\da-f]+)$/i.test(word) && Number(word) >= min && Number(word) <= max,
  );
}

function sysctlFailure({ linux: { sysctl = {} } }: OciSpec): CreateFailure | undefined {
  const [name] = Object.entries(sysctl).find((setting) => !isAccepted(...setting)) ?? [];
  if (!name) return undefined;
  const why = `error during container init: write /proc/sys/${name.replaceAll('.', '/')}: invalid argument`;
  return { why, before: /^openat/ };
}

/** If runc can't create the sandbox, simulates the failed attempt and rejects with a CriError. */
export async function checkSandbox(node: Node, id: string, spec: OciSpec, hasMemory: boolean): Promise<void> {
  const failure = hasMemory ? sysctlFailure(spec) : OUT_OF_MEMORY;
  if (!failure) return;
  const message = await failCreate(node, id, spec, failure);
  await ensureRemoved(node.runc, id);
  throw new CriError('Unknown', `failed to start sandbox "${id}": ${message}`);
}
