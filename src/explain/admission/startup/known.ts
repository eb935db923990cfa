/** Which containers the simulation knows well enough to trust their failures. */
import type { Container, Pod } from '#engine';
import { imageReference, parseReference } from '../../../engine/api/image-reference.ts';
import { exists } from '../../../engine/containerd/images/image-names.ts';
import { isInCatalog } from '../../../engine/containerd/images/registry.ts';
import { containersOf } from './changed-pods.ts';

/** What we don't know about a Pod. */
export type Unknown = 'image' | 'command' | 'data';

/** Another registry's `library/nginx` may be a rebuild, and a digest may be anything. */
export function hasKnownImage({ image = '' }: Container): boolean {
  if (!imageReference.test(image) || image.includes('@')) return false;
  const reference = parseReference(image);
  return reference.registry === 'docker.io' && isInCatalog(reference) && exists(reference);
}

/** Matches no command, and those that only wait. */
const IDLE = /^(?:|sleep (?:infinity|[1-9]\d{2,})|tail -f \/dev\/null)$/;

/** Undefined if nothing that we'd have to make up goes into the Pod's programs. */
export function unknownIn(pod: Pod): Unknown | undefined {
  const containers = containersOf(pod);
  if (!containers.every(hasKnownImage)) return 'image';
  if (containers.some(({ command = [], args = [] }) => !IDLE.test([...command, ...args].join(' '))))
    return 'command';
  const empty = pod.spec.volumes?.filter(({ emptyDir }) => emptyDir).map(({ name }) => name) ?? [];
  const readsData = ({ env = [], envFrom = [], volumeMounts = [] }: Container): boolean =>
    envFrom.length > 0 ||
    env.some(({ valueFrom }) => valueFrom) ||
    volumeMounts.some(({ name }) => !empty.includes(name));
  return containers.some(readsData) ? 'data' : undefined;
}
