/** Turns off loading on demand, so that a program can be compared with itself. */
import { vi } from 'vitest';
import type { TraceEvent } from '#engine';
import { rareFields } from '../../src/engine/apiserver/validation/pods/rare-fields.ts';
import { deferral } from '../../src/engine/containerd/tasks/deferred-program.ts';
import { controllers } from '../../src/engine/controllers/registry.ts';
import { complete } from '../../src/engine/sim/on-demand.ts';
import { type CellRun, runCell } from './run-cell.ts';

/** Programs that can tell when the controllers started, and how. They run with only the controllers they need. */
const seeControllersStart: Readonly<Record<string, string>> = {
  'client/connections.ts': 'it prints the numbers of connections, and each controller opens one',
  'handoff/binding.ts': "it prints the numbers of events, and the controllers' watches add some",
  'handoff/no-node.ts': 'it creates a Pod in the milliseconds in which its cordoned node gets a taint',
  'life/greeter.ts': 'the garbage collector starts with its ConfigMap, and asks whether the owner exists',
  'steps/node-dies.ts':
    "it prints a replacement's age, and the nodes are checked every 5 s from their controller's start",
};

/** Runs a program with all field checks loaded, no container's program deferred, and all controllers started. */
export async function runUpFront(file: string): Promise<CellRun> {
  await complete(rareFields);
  const spies = [
    vi.spyOn(deferral, 'canDefer').mockReturnValue(false),
    // A new cluster has no metrics-server, so starting it is a real change.
    ...controllers
      .filter(({ name }) => name !== 'metrics-server' && !(file in seeControllersStart))
      .map((controller) => vi.spyOn(controller, 'actsOn').mockReturnValue(true)),
  ];
  try {
    return await runCell(file);
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}

/**
 * Each event's time, actor and kind. A controller watches from its start, so the events of its watches are left out,
 * along with the requests that renew them.
 * If a controller acts, its start has taken a moment and moved later events a little, so times and order are left out too.
 */
export function outlineOf(events: readonly TraceEvent[]): string[] {
  const renewals = new Set(
    events.flatMap(({ kind, actor, cause, data }) =>
      kind === 'request.sent' &&
      actor === 'kube-controller-manager' &&
      data.method === 'GET' &&
      cause === undefined
        ? [data.request]
        : [],
    ),
  );
  const kept = events.filter(
    ({ data }) =>
      !('watcher' in data && data.watcher === 'system:kube-controller-manager') &&
      !('request' in data && renewals.has(data.request as number)),
  );
  return kept.some(({ actor }) => actor === 'kube-controller-manager')
    ? kept.map(({ actor, kind }) => `${actor} ${kind}`).sort()
    : kept.map(({ at, actor, kind }) => `${at} ${actor} ${kind}`);
}
