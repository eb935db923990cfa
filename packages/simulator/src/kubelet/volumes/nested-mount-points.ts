/** Prepares for mounts inside other mounts. Source: pkg/volume/util/nested_volumes.go, 1.36.4. */
import { errnoOf } from '../../linux/errno.ts';
import { absolutePath, type Directory, makeDirectories } from '../../linux/files.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';

/**
 * Creates a folder in a read-only volume for each mount inside it, because runc can't. The kubelet compares the paths
 * as text, so it misses that `/var/run/secrets/a` is inside `/run/secrets` where `/var/run` is a link.
 */
export function makeNestedMountPoints({ spec }: ReadonlyPod, volume: string, target: Directory): void {
  for (const { volumeMounts = [] } of [...(spec.initContainers ?? []), ...spec.containers]) {
    const paths = volumeMounts.map(({ mountPath }) => absolutePath(mountPath));
    for (const outer of paths.filter((_, index) => volumeMounts[index]?.name === volume))
      for (const inner of paths.filter((path) => path.startsWith(`${outer}/`)))
        errnoOf(() => makeDirectories(target, inner.slice(outer.length)));
  }
}
