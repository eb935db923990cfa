/**
 * The downward API, which gives a container its Pod's fields as environment variables or files.
 * Source: pkg/fieldpath/fieldpath.go, pkg/kubelet/kubelet_pods.go (`podFieldSelectorRuntimeValue`),
 * pkg/api/v1/resource/helpers.go (`ExtractContainerResourceValue`), 1.36.4.
 */

import type { Node, ResourceFieldSelector } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { ownValue } from '../../api/own-value.ts';
import { quantityMillis, quantityValue } from '../../api/quantities.ts';
import type { ReadonlyContainer, ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';

/** The IP addresses of a Pod and its node, which may not be in the Pod's status yet. */
export interface Addresses {
  readonly podIP: string;
  readonly hostIP: string;
}

/** Resolves a `fieldRef` path, such as `metadata.name`, `metadata.labels['app']` or `status.podIP`. */
export function fieldValue(pod: ReadonlyPod, path: string, { podIP, hostIP }: Addresses): string {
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

/**
 * Resolves a `resourceFieldRef`, in units of its divisor. A missing limit defaults to the node's allocatable
 * amount.
 */
export function resourceValue(
  container: ReadonlyContainer | undefined,
  { resource, divisor = '1' }: DeepReadonly<ResourceFieldSelector>,
  node: DeepReadonly<Node> | undefined,
): string {
  const [kind, name = ''] = resource.split(/\.(.*)/s);
  const quantity =
    container?.resources?.[kind as 'limits' | 'requests']?.[name] ??
    (kind === 'limits' ? node?.status.allocatable?.[name] : undefined) ??
    '0';
  const unit = divisor === '0' ? '1' : divisor;
  return String(
    name === 'cpu'
      ? Math.ceil(quantityMillis(quantity) / quantityMillis(unit))
      : Math.ceil(quantityValue(quantity) / quantityValue(unit)),
  );
}
