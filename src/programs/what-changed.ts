/** What a reader's commands did in a run: shown when they have solved a mystery with them. */
import type { TraceEvent } from '#engine';

export interface Change {
  /** As typed, such as `kubectl delete pod report-tuesday`. */
  readonly command: string;
  /** Short sentences, such as `web gets the node north.` Each one appears once. */
  readonly effects: readonly string[];
}

/** The commands after the first `from` events that changed something, in order. Pure, over the trace. */
export function whatChanged(events: readonly TraceEvent[], from: number): Change[] {
  const byId = new Map(events.map((event) => [event.id, event]));
  const changes = new Map<number, { command: string; effects: Set<string> }>();
  for (const event of events.slice(from)) {
    if (event.kind === 'command.started') {
      changes.set(event.id, { command: event.data.line, effects: new Set() });
      continue;
    }
    const effect = effectOf(event);
    if (effect === undefined) continue;
    for (let cause = byId.get(event.cause ?? 0); cause; cause = byId.get(cause.cause ?? 0))
      changes.get(cause.id)?.effects.add(effect);
  }
  return [...changes.values()]
    .filter(({ effects }) => effects.size > 0)
    .map(({ command, effects }) => ({ command, effects: [...effects] }));
}

function effectOf({ kind, data }: TraceEvent): string | undefined {
  if (kind === 'pod.bound') return `${nameIn(data.pod)} gets the node ${data.node}.`;
  if (
    (kind === 'etcd.put' || kind === 'etcd.deleted') &&
    !/^\/registry\/(?:events|leases)\//.test(data.key)
  ) {
    if (kind === 'etcd.deleted') return `${nameIn(data.key)} is gone.`;
    // What happens to a Pod is told by the other events.
    return data.key.startsWith('/registry/pods/') ? undefined : `${nameIn(data.key)} is stored.`;
  }
  if (kind !== 'container.state' || data.container === 'pause' || data.state !== 'running') return undefined;
  return `${nameIn(data.pod)} is running.`;
}

const nameIn = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
