/** The parts of the scheduler that a scheduling cycle uses, and the result of the search for a node. */
import type { Diagnosis, Handle } from '../plugin-api/scheduling/framework.ts';
import type { NodeInfo } from '../plugin-api/scheduling/node-info.ts';
import type { ReadonlyPod } from '../plugin-api/scheduling/readonly-pod.ts';
import type { Status } from '../plugin-api/scheduling/status.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { Emit } from '../trace/trace.ts';
import type { SchedulerCache } from './cache/cache.ts';
import type { EventRecorder } from './event-recorder.ts';
import type { Extenders } from './extenders/extenders.ts';
import type { Framework } from './framework/framework-runtime.ts';
import type { ScoreTable } from './framework/score-table.ts';
import type { OpportunisticBatch } from './opportunistic-batch.ts';
import type { SchedulingQueue } from './queue/queue.ts';
import type { StatusWriter } from './status-writer.ts';

/** What the search for a node needs. `nextStartNodeIndex` advances, so that all nodes get a turn. */
export interface SearchContext {
  readonly sim: Simulation;
  readonly emit: Emit;
  readonly framework: Framework;
  readonly cache: SchedulerCache;
  readonly queue: Pick<SchedulingQueue, 'schedulingCycle'>;
  /**
   * The search stops once this percentage of the nodes is found to fit. 0 means a default based on the
   * cluster's size.
   */
  readonly percentageOfNodesToScore: number;
  nextStartNodeIndex: number;
  /** Whether OpportunisticBatching is on. */
  readonly mayBatch?: true;
  /** The node ranking that an identical Pod may reuse. It's created for the first Pod that can be batched. */
  batch?: OpportunisticBatch;
  readonly extenders?: Extenders | undefined;
}

/** What a whole scheduling cycle needs, including the binding. */
export interface SchedulingContext extends SearchContext {
  readonly queue: SchedulingQueue;
  /** Wakes the scheduling loop and starts its retry timers. Call it after changing the queue from another process. */
  queueChanged(): void;
  readonly handle: Handle;
  /** Loads the status writer, which most simulations never need. */
  writer(): Promise<StatusWriter>;
  readonly recorder: EventRecorder;
  /** Returns the latest version of the Pod from the informer's cache, or undefined if the Pod is gone. */
  livePod(pod: ReadonlyPod): ReadonlyPod | undefined;
}

/** How the search for a node ended. */
export type ScheduleResult =
  | {
      readonly outcome: 'scheduled';
      readonly node: string;
      readonly evaluatedNodes: number;
      readonly feasible: readonly NodeInfo[];
      readonly diagnosis: Diagnosis;
      readonly scores?: ScoreTable;
    }
  | { readonly outcome: 'unfit'; readonly diagnosis: Diagnosis; readonly nodeCount: number }
  | { readonly outcome: 'no-nodes' }
  | { readonly outcome: 'error'; readonly status: Status };
