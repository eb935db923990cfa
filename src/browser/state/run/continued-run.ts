/** Replays a program, and lets its cluster run on, because most programs end before their Pod could crash. */

import type { ContinueUntil } from '../../../explain/admission/startup/continue-cluster.ts';
import type { ContinuedRun } from '../../../explain/questions/pod-life.ts';
import { CONTINUE } from '../../../runtime/assets.ts';
import type { Program } from '../../../runtime/protocol.ts';
import { CHUNK_LOADER } from '../../../runtime/sandbox/messages.ts';
import { throwIfNotRun } from './outcome.ts';
import { APPROVED } from './run.ts';
import type { Ticket } from './run-service.ts';
import type { Runner } from './runner.ts';

/** A module that runs before the program, and notes its clusters and whether it asks for random numbers. */
const COLLECTOR = `import { host } from '#engine';
export const clusters = [];
export const usage = { usesRandom: false };
export const { random } = Math;
Math.random = () => {
  usage.usesRandom = true;
  return random();
};
const { clusterCreated } = host;
host.clusterCreated = (cluster, options) => {
  clusters.push(cluster);
  usage.options = options;
  clusterCreated(cluster, options);
};`;

/** Returns the program with a new entry file, which runs the old entry and then continues its last cluster. */
export function withContinuation({ files, entry }: Program, until: ContinueUntil): Program {
  const main = `import { clusters, random, usage } from './one-pod-clusters.ts';
import './${entry}';
const { showOutcome } = await ${CHUNK_LOADER}('${CONTINUE}');
await showOutcome(clusters.at(-1), ${JSON.stringify(until)}, usage);
Math.random = random;`;
  return {
    files: { ...files, 'one-pod-clusters.ts': COLLECTOR, 'one-pod-continue.ts': main },
    entry: 'one-pod-continue.ts',
  };
}

/** Runs a program from `withContinuation`. Returns undefined if it fails, or if its trace is too long to load. */
export async function runContinued(
  program: Program,
  runner: Runner,
  ticket: Ticket,
): Promise<ContinuedRun | undefined> {
  ticket.throwIfStale();
  const request = { program, purpose: 'outlook', origin: APPROVED, signal: ticket.signal } as const;
  const { status, kept, outputs, events, untraced } = await runner.run(request);
  throwIfNotRun({ outputs });
  const view = outputs.findLast((output) => output.kind === 'view')?.view;
  if (status !== 'done' || kept > 0 || view?.kind !== 'object') return undefined;
  const { outcome, observed, replies, eventCount } = view.value as Partial<ContinuedRun> & {
    eventCount?: number;
  };
  return outcome && { events: events.slice(0, eventCount), untraced, outcome, observed, replies };
}
