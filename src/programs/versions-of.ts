import type { TraceEvent } from '#engine';

/** For checks: what a run has written to the keys below /registry/ that begin with `prefix`, oldest first. */
export const versionsOf = <T>(events: readonly TraceEvent[], prefix: string): T[] =>
  events.flatMap((event) =>
    event.kind === 'etcd.put' && event.data.key.startsWith(`/registry/${prefix}`)
      ? [event.data.value as T]
      : [],
  );
