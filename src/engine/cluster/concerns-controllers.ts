import type { Pod } from '../api/core-v1.ts';
import type { TraceEvent } from './trace-events.ts';

/** Whether a controller may have to act. Every run writes Pods, Events and Leases, and most of those need none. */
export function concernsControllers({ kind, data }: TraceEvent): boolean {
  if (!kind.startsWith('etcd.')) return kind === 'fault.began';
  const { key = '', value } = data as { key?: string; value?: Partial<Pod> };
  return Boolean(
    /^.registry.(?!pods|events|leases)/.test(key) ||
      value?.metadata?.finalizers ||
      value?.metadata?.ownerReferences ||
      value?.spec?.volumes?.some(({ ephemeral }) => ephemeral),
  );
}
