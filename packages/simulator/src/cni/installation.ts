/**
 * Puts the CNI plugins and their configuration on a node's disk, where a reader can change or delete them.
 * Source: containerd 2.1, internal/cri/server/cni_conf_syncer.go; containernetworking/plugins 1.9.1.
 */
import { type Directory, executable, file, find, liveDirectory, nodeAt, place } from '../linux/files.ts';
import { addressValue, rangeSize, withoutPrefix } from '../linux/network-stack.ts';
import { addPlugins, type Cni, type NetworkList } from './cni.ts';
import { networkOf, subnetOf } from './node-network.ts';
import type { CniConfig } from './plugin.ts';

const CONFIG_DIR = '/etc/cni/net.d';
const BIN_DIR = '/opt/cni/bin';

/** Writes the CNI files to `disk`, and makes `cni` read its configuration from there. */
export function installCni(cni: Cni, disk: Directory): void {
  const { leases } = cni;
  place(disk, `${CONFIG_DIR}/10-kindnet.conflist`, file(`${JSON.stringify(cni.list(), null, 2)}\n`));
  for (const type of Object.keys(addPlugins)) place(disk, `${BIN_DIR}/${type}`, executable());
  const leaseFiles = liveDirectory(
    () => [...leases].map(([name, text]) => [name, file(/^\d/.test(name) ? `${text}\r\neth0` : text, 0o600)]),
    (name) => leases.delete(name),
  );
  place(disk, '/run/cni-ipam-state/kindnet', leaseFiles);
  const namespaces = () =>
    [...networkOf(cni).pods.values()].map(({ name }) => [name, file('', 0o444)] as const);
  place(disk, '/run/netns', liveDirectory(namespaces));
  cni.list = () => {
    const list = readFirstConfig(disk);
    if (!list) throw new Error('cni plugin not initialized');
    return list;
  };
  cni.verify = (type, config) => {
    if (!Object.hasOwn(addPlugins, type) || !nodeAt(disk, `${BIN_DIR}/${type}`))
      throw new Error(`failed to find plugin "${type}" in path [${BIN_DIR}]`);
    if (type === 'host-local') verifyRanges(config);
    if (type === 'ptp' && config.ipam?.type === 'ptp')
      throw new Error('IPAM plugin returned missing IP config');
  };
}

/**
 * Reads the alphabetically first configuration file. If it's invalid, returns undefined without trying the
 * next.
 */
function readFirstConfig(disk: Directory): NetworkList | undefined {
  try {
    const { entries } = find(disk, CONFIG_DIR).node as Directory;
    const [name] = [...entries.keys()].filter((each) => /\.(conf|conflist|json)$/.test(each)).sort();
    const { node } = find(disk, `${CONFIG_DIR}/${name}`);
    const content = JSON.parse(node.kind === 'file' ? node.text : '');
    const plugins: CniConfig[] = name?.endsWith('.conflist') ? content.plugins : [content];
    if (!content.name || plugins.length === 0 || plugins.some(({ type }) => typeof type !== 'string'))
      return undefined;
    return { cniVersion: content.cniVersion, name: content.name, plugins };
  } catch {
    return undefined;
  }
}

function verifyRanges({ ipam }: CniConfig): void {
  const subnet = ipam?.subnet ?? ipam?.ranges?.[0]?.[0]?.subnet;
  if (subnet === undefined) throw new Error('no IP ranges specified');
  for (const range of [subnet, ...(ipam?.routes ?? []).map(({ dst }) => dst)])
    if (!/^\d{1,3}(\.\d{1,3}){3}\/([12]?\d|3[0-2])$/.test(range))
      throw new Error(`invalid CIDR address: ${range}`);
  if (rangeSize(subnet) < 4)
    throw new Error(`invalid range set 0: Network ${subnet} too small to allocate from`);
  if (addressValue(subnet) % rangeSize(subnet) !== 0)
    throw new Error(
      `invalid range set 0: Network has host bits set. For a subnet mask of length ${subnet.split('/')[1]} the network address is ${withoutPrefix(subnetOf(subnet))}`,
    );
}
