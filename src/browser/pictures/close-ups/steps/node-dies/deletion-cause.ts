/** Works out why a Pod on a failed node was evicted or removed. */
import type { Node, Pod, TraceEvent } from '#engine';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { objectsOf } from '../../../../../explain/questions/versions.ts';

export type DeletionCause =
  /** `timeout` means that the Pod's toleration of the unreachable node ran out. */
  | { readonly kind: 'timeout' | 'reader' | 'kubelet' | 'deleted node' | 'controller' }
  | { readonly kind: 'taint'; readonly taint: string };

export const UNREACHABLE = 'node.kubernetes.io/unreachable';
const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';

/** Returns the cause of `write`, which either sets the Pod's `deletionTimestamp` or removes the Pod. */
export function readDeletionCause(
  run: Run,
  { metadata, spec }: Pod,
  write: TraceEvent<'etcd.put' | 'etcd.deleted'>,
): DeletionCause {
  const path = `/namespaces/${metadata.namespace}/pods/${metadata.name}`;
  const { actor = '' } =
    ofKind(run.events.slice(0, write.id), 'request.sent').findLast(({ data }) =>
      data.path.split('?')[0]?.endsWith(data.method === 'DELETE' ? path : `${path}/eviction`),
    ) ?? {};
  if (actor === 'kubectl' || actor === 'program') return { kind: 'reader' };
  if (actor.startsWith('kubelet/')) return { kind: 'kubelet' };
  const node = objectsOf<Node>(run, 'Node', write.id).find((each) => each.metadata.name === spec.nodeName);
  if (!node) return { kind: 'deleted node' };
  const { taints = [] } = node.spec;
  const { conditions = [] } = write.kind === 'etcd.put' ? (write.data.value as Pod).status : {};
  if (!conditions.some(({ reason }) => reason === 'DeletionByTaintManager'))
    return taints.some(({ key }) => key === OUT_OF_SERVICE)
      ? { kind: 'taint', taint: OUT_OF_SERVICE }
      : { kind: 'controller' };
  const untolerated = taints.find(
    ({ key, effect }) =>
      effect === 'NoExecute' &&
      key !== UNREACHABLE &&
      !spec.tolerations?.some((each) => (each.key ?? key) === key),
  );
  return untolerated ? { kind: 'taint', taint: untolerated.key } : { kind: 'timeout' };
}
