/**
 * The downward API, which gives a container its Pod's fields as environment variables or files.
 * Source: pkg/fieldpath/fieldpath.go, pkg/kubelet/kubelet_pods.go (`podFieldSelectorRuntimeValue`), 1.36.4.
 */

import { ownValue } from '../../api/own-value.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';

/** The IP addresses of a Pod and its node, which may not be in the Pod's status yet. */
export interface PodAddresses {
  readonly podIP: string;
  readonly hostIP: string;
}

/** Resolves a `fieldRef` path, such as `metadata.name`, `metadata.labels['app']` or `status.podIP`. */
export function fieldValue(pod: ReadonlyPod, path: string, { podIP, hostIP }: PodAddresses): string {
  const { metadata, spec } = pod;
  const [, map = '', key = ''] = /^metadata\.(labels|annotations)\['(.*)'\]$/.exec(path) ?? [];
  if (map) return ownValue(metadata[map as 'labels' | 'annotations'], key) ?? '';
  const values: Readonly<Record<string, string | undefined>> = {
    'metadata.name': metadata.name,
    'metadata.namespace': metadata.namespace,
    'metadata.uid': metadata.uid,
    'metadata.labels': formatMap(metadata.labels),
    'metadata.annotations': formatMap(metadata.annotations),
    'spec.nodeName': spec.nodeName,
    'spec.serviceAccountName': spec.serviceAccountName,
    'status.hostIP': hostIP,
    'status.hostIPs': hostIP,
    'status.podIP': podIP,
    'status.podIPs': podIP,
  };
  return values[path] ?? '';
}

/** Formats labels or annotations as `key="value"` lines, sorted by key. */
const formatMap = (map: Readonly<Record<string, string>> = {}): string =>
  Object.keys(map)
    .sort()
    .map((key) => `${key}=${JSON.stringify(map[key])}`)
    .join('\n');
