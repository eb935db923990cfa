/**
 * The files that every Pod gets: its credentials for the API server, and /etc/hosts.
 * Source: pkg/kubelet/kubelet_pods.go (`ensureHostsFile`), 1.36.4.
 */

import { rootCaConfigMap } from '../../api/root-ca.ts';
import { isTokenVolume } from '../../api/token-volume.ts';
import { file, makeDirectories, nodeAt } from '../../linux/files.ts';
import { initialHosts } from '../../linux/machine.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { writeAtomically } from '../volumes/atomic-writer.ts';
import { makeNestedMountPoints } from '../volumes/nested-mount-points.ts';
import { setGroup, tokenFile } from '../volumes/volume-ownership.ts';
import type { WorkerContext } from '../worker-context.ts';
import { podDirectory, volumePath } from './pod-paths.ts';
import { shortHostname } from './sandbox-config.ts';

export function writePodFiles(context: WorkerContext, pod: ReadonlyPod, podIP: string): void {
  writeApiAccess(context, pod);
  const folder = makeDirectories(context.disk, podDirectory(pod));
  const { hostNetwork, hostAliases = [] } = pod.spec;
  const entries = hostNetwork ? nodeHosts(context) : podHosts(pod, podIP);
  const aliases = hostAliases.map(({ ip, hostnames = [] }) => `${ip}\t${hostnames.join('\t')}\n`).join('');
  const text = entries + (aliases && `\n# Entries added by HostAliases.\n${aliases}`);
  const before = folder.entries.get('etc-hosts');
  if (before?.kind === 'file') before.text = text;
  else folder.entries.set('etc-hosts', file(text));
}

/**
 * Returns the hosts file for a `hostNetwork` Pod: a copy of the node's /etc/hosts. The simulator creates that
 * file lazily, so it may not exist yet.
 */
function nodeHosts({ disk, nodeName, hostIP }: WorkerContext): string {
  const hosts = nodeAt(disk, '/etc/hosts');
  const text = hosts?.kind === 'file' ? hosts.text : initialHosts(nodeName, hostIP);
  return `# Kubernetes-managed hosts file (host network).\n${text}`;
}

function podHosts(pod: ReadonlyPod, podIP: string): string {
  const { subdomain, hostnameOverride } = pod.spec;
  const hostname = shortHostname(pod);
  const full =
    subdomain && !hostnameOverride
      ? `${hostname}.${subdomain}.${pod.metadata.namespace}.svc.cluster.local\t`
      : '';
  return `${LOCAL_HOSTS}${podIP}\t${full}${hostname}\n`;
}

const LOCAL_HOSTS = `# Kubernetes-managed hosts file.
127.0.0.1\tlocalhost
::1\tlocalhost ip6-localhost ip6-loopback
fe00::0\tip6-localnet
fe00::0\tip6-mcastprefix
fe00::1\tip6-allnodes
fe00::2\tip6-allrouters
`;

export function writeApiAccess({ sim, disk, volumes }: WorkerContext, pod: ReadonlyPod): void {
  const token = volumes.tokens.get(pod.metadata.uid ?? '')?.status.token;
  const volume = pod.spec.volumes?.find(isTokenVolume);
  if (!token || !volume) return;
  const target = makeDirectories(disk, volumePath(pod, volume.name));
  const written = nodeAt(target, '/token');
  if (written?.kind === 'file' && written.text === token) return;
  const files = new Map([
    ['ca.crt', file(rootCaConfigMap('').data?.['ca.crt'] ?? '')],
    ['namespace', file(pod.metadata.namespace ?? '')],
    ['token', tokenFile(pod, token)],
  ]);
  makeNestedMountPoints(pod, volume.name, target);
  writeAtomically(sim, target, files);
  setGroup(target, pod.spec.securityContext?.fsGroup);
}
