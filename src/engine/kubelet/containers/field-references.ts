/**
 * What a Pod can tell its containers about itself: by a variable, or in a file of a downward API volume.
 * Source: pkg/fieldpath/fieldpath.go, pkg/kubelet/kubelet_pods.go (`podFieldSelectorRuntimeValue`), 1.36.4.
 */

import { ownValue } from '../../api/own-value.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';

/** What only the node knows. */
export interface Addresses {
  readonly podIP: string;
  readonly hostIP: string;
}

/** The value of `metadata.name`, `metadata.labels['app']`, `status.podIP` and their like. */
export function fieldValue(pod: ReadonlyPod, path: string, { podIP, hostIP }: Addresses): string {
  const { metadata, spec } = pod;
  const [, map = '', key = ''] = /^metadata\.(labels|annotations)\['(.*)'\]$/.exec(path) ?? [];
  if (map) return ownValue(metadata[map as 'labels' | 'annotations'], key) ?? '';
  const values: Readonly<Record<string, string | undefined>> = {
    'metadata.name': metadata.name,
    'metadata.namespace': metadata.namespace,
    'metadata.uid': metadata.uid,
    'metadata.labels': lines(metadata.labels),
    'metadata.annotations': lines(metadata.annotations),
    'spec.nodeName': spec.nodeName,
    'spec.serviceAccountName': spec.serviceAccountName,
    'status.hostIP': hostIP,
    'status.hostIPs': hostIP,
    'status.podIP': podIP,
    'status.podIPs': podIP,
  };
  return values[path] ?? '';
}

/** `key="value"`, in the order of the keys. */
const lines = (map: Readonly<Record<string, string>> = {}): string =>
  Object.keys(map)
    .sort()
    .map((key) => `${key}=${JSON.stringify(map[key])}`)
    .join('\n');
