/** Who owns a volume's files. Source: pkg/volume/{volume_linux.go,projected/projected.go,util/util.go}, 1.36.4. */
import { type FileNode, file, SETGID } from '../../linux/files.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';

/** Gives a volume's files to the Pod's `fsGroup`. */
export function setGroup(node: FileNode, group: number | undefined): void {
  if (group === undefined) return;
  node.gid = group;
  if (node.kind === 'file') node.mode |= 0o440;
  if (node.kind !== 'directory') return;
  node.mode |= SETGID | 0o770;
  for (const entry of node.entries.values()) setGroup(entry, group);
}

/**
 * Creates a service account token's file. Its mode is 0600 if the kubelet knows who will read it, because all
 * containers run as the same user or the Pod has an `fsGroup`.
 */
export function tokenFile({ spec }: ReadonlyPod, token: string, defaultMode?: number): FileNode {
  const { runAsUser, fsGroup } = spec.securityContext ?? {};
  const users = [...(spec.initContainers ?? []), ...spec.containers].map(
    ({ securityContext }) => securityContext?.runAsUser ?? runAsUser,
  );
  const user = new Set(users).size === 1 ? users[0] : undefined;
  return { ...file(token, (user ?? fsGroup) === undefined ? defaultMode : 0o600), uid: user ?? 0 };
}
