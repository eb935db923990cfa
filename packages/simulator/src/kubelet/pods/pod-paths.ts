/** Where a Pod's files are on the node. Source: pkg/kubelet/kubelet_getters.go, 1.36.4. */

import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';

export const podDirectory = (pod: ReadonlyPod): string => `/var/lib/kubelet/pods/${pod.metadata.uid}`;

export function volumePath(pod: ReadonlyPod, name: string): string {
  const volume = pod.spec.volumes?.find((candidate) => candidate.name === name);
  if (volume?.hostPath) return volume.hostPath.path;
  const plugin = Object.keys(volume ?? {}).find((key) => key !== 'name') ?? 'emptyDir';
  // The plugin's folder is `empty-dir` for `emptyDir` and `downward-api` for `downwardAPI`, but `configmap`
  // has no hyphen.
  return `${podDirectory(pod)}/volumes/kubernetes.io~${plugin.replace(/[AD]/, '-$&').toLowerCase()}/${name}`;
}
