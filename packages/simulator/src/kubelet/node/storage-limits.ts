/**
 * Checks a Pod's disk usage against its limits. Source: eviction_manager.go (`localStorageEviction`), 1.36.4.
 */

import type { DeepReadonly } from '../../api/object.ts';
import { wholePodTotals } from '../../api/pod-totals.ts';
import { quantityValue } from '../../api/quantities.ts';
import type { ContainerStats } from '../../api/types/cri-v1.ts';
import { bytesIn, type Directory, nodeAt } from '../../linux/files.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { volumePath } from '../pods/pod-paths.ts';

const STORAGE = 'ephemeral-storage';

/** Whether a container's storage limit is under 64 KiB, which even an idle program might exceed. */
export const hasTinyStorageLimit = ({ spec }: ReadonlyPod): boolean =>
  spec.containers.some(({ resources }) => quantityValue(resources?.limits?.[STORAGE] ?? '1Mi') < 65_536);

/** The message for the pod's eviction, or undefined if it's within its limits. */
export function describeExceededStorage(
  disk: Directory,
  pod: ReadonlyPod,
  stats: readonly DeepReadonly<ContainerStats>[],
): string | undefined {
  const { metadata, spec } = pod;
  const inVolume = (name: string): number => bytesIn(nodeAt(disk, volumePath(pod, name)));
  for (const { name, emptyDir: { sizeLimit = '0' } = {} } of spec.volumes ?? [])
    if (quantityValue(sizeLimit) > 0 && inVolume(name) > quantityValue(sizeLimit))
      return `Usage of EmptyDir volume "${name}" exceeds the limit "${sizeLimit}". `;
  const limit = wholePodTotals(spec, 'limits')[STORAGE];
  if (limit === undefined) return undefined;
  const logs = `/var/log/pods/${metadata.namespace}_${metadata.name}_${metadata.uid}`;
  const used = new Map(
    stats.map(({ attributes: { metadata: container }, writableLayer }) => [
      container.name,
      Number(writableLayer.usedBytes.value) + bytesIn(nodeAt(disk, `${logs}/${container.name}`)),
    ]),
  );
  const inVolumes = (spec.volumes ?? []).map(({ name, emptyDir }) =>
    emptyDir && !emptyDir.medium ? inVolume(name) : 0,
  );
  if ([...used.values(), ...inVolumes].reduce((sum, bytes) => sum + bytes, 0) > quantityValue(limit))
    return `Pod ephemeral local storage usage exceeds the total limit of containers ${limit}. `;
  for (const { name, resources } of spec.containers) {
    const containerLimit = resources?.limits?.[STORAGE] ?? '0';
    if (quantityValue(containerLimit) > 0 && (used.get(name) ?? 0) > quantityValue(containerLimit))
      return `Container ${name} exceeded its local ephemeral storage limit "${containerLimit}". `;
  }
  return undefined;
}
