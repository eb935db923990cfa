/** Explains what keeps an object from being removed. Every wait for a deletion gives this reason. */
import { type Micros, rfc3339 } from '../sim/time.ts';
import type { DeepReadonly, KubeObject } from './object.ts';
import { ownValue } from './own-value.ts';

interface Deletable extends KubeObject {
  spec?: { nodeName?: string };
  status?: { conditions?: { message?: string; status?: string }[] };
}

/** Maps a protection finalizer to the kind of object that may still be using the protected one. */
const usersByFinalizer: Readonly<Record<string, string>> = {
  'kubernetes.io/pvc-protection': 'a Pod',
  'kubernetes.io/pv-protection': 'a PersistentVolumeClaim',
};

/** Returns the rest of a sentence that starts with the object, such as "pods/nginx". */
export function describePendingDeletion(object: DeepReadonly<KubeObject>, now: Micros): string {
  const { kind, metadata, spec, status } = object as DeepReadonly<Deletable>;
  const { finalizers = [], deletionTimestamp, deletionGracePeriodSeconds: grace } = metadata;
  if (!deletionTimestamp) return "hasn't been deleted";
  const left = status?.conditions?.filter((each) => each.status === 'True').map(({ message }) => message);
  if (kind === 'Namespace' && left?.length) return `isn't empty. ${left.join('. ')}`;
  const reasons = finalizers.length > 0 ? [describeFinalizers(finalizers)] : [];
  // A Pod's grace period drops to 0 when its kubelet confirms. `deletionTimestamp` is the end of that period.
  if (grace && spec?.nodeName) {
    const verb = rfc3339(now) > deletionTimestamp ? 'is over' : "isn't over yet";
    reasons.unshift(
      `is waiting for the kubelet on ${spec.nodeName} to confirm that its containers have stopped. The grace period of ${grace}s ${verb}`,
    );
  }
  return reasons.join('. The Pod also ') || 'is still there';
}

function describeFinalizers(finalizers: readonly string[]): string {
  const user = ownValue(usersByFinalizer, finalizers[0] ?? '');
  return user
    ? `is still used by ${user}`
    : `still has the finalizer ${finalizers.join(', ')}. The program that set it has to remove it before the object can go`;
}
