/** Runs a program with the engine's lazy loading turned off, to check that lazy loading changes nothing. */

import { deferral } from '@one-pod/simulator/internal/containerd/tasks/deferred-program.ts';
import { controllers } from '@one-pod/simulator/internal/controllers/registry.ts';
import { vi } from 'vitest';
import type { TraceEvent } from '#engine';
import { type CellRun, runCell } from './run-cell.ts';

/**
 * Programs whose output depends on when the controllers start, and why. Their controllers still start lazily.
 */
const seeControllersStart: Readonly<Record<string, string>> = {
  'life/greeter.ts': 'the garbage collector starts with its ConfigMap, and asks whether the owner exists',
  'steps/node-dies.ts':
    "it prints a replacement's age, and the nodes are checked every 5 s from their controller's start",
};

/** Runs a program with no container's program deferred, and with all controllers started. */
export async function runUpFront(file: string): Promise<CellRun> {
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
 * Summarizes each event as its time, actor and kind, for comparing two runs. Omits the controllers' watch
 * events and watch renewals, which depend on when they started. If a controller acts, also ignores times and
 * order, because its startup delays later events slightly.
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
  const comparable = events.filter(
    ({ data }) =>
      !('watcher' in data && data.watcher === 'system:kube-controller-manager') &&
      !('request' in data && renewals.has(data.request as number)),
  );
  return comparable.some(({ actor }) => actor === 'kube-controller-manager')
    ? comparable.map(({ actor, kind }) => `${actor} ${kind}`).sort()
    : comparable.map(({ at, actor, kind }) => `${at} ${actor} ${kind}`);
}
