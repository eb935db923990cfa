/** The stages that a Pod can be in once it has a node. */
import type { ContainerStateTerminated } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { AnswerStep } from '../steps.ts';
import type { Clue } from './clue.ts';

export type NodeObstacle = 'volume' | 'sandbox' | 'pull' | 'config' | 'init' | 'crash' | 'probe';

/** For each stage, the step of the book that explains it, and the obstacle if a Pod is stuck there. */
export const stages = {
  'no node': [16],
  'silent node': [16],
  'unready node': [16],
  unreported: [16],
  'turned away': [16, 'sandbox'],
  'before sandbox': [16, 'volume'],
  volume: [16, 'volume'],
  sandbox: [17, 'sandbox'],
  network: [18, 'sandbox'],
  'before image': [19, 'pull'],
  pulling: [19, 'pull'],
  'not pulled': [19, 'pull'],
  pulled: [20],
  'not created': [20, 'config'],
  created: [21],
  'not started': [21, 'crash'],
  started: [22],
  initializing: [22, 'init'],
  exited: [22, 'crash'],
  'backing off': [22, 'crash'],
  succeeded: [22, 'crash'],
  failed: [22, 'crash'],
  'startup probe': [23, 'probe'],
  'readiness probe': [23, 'probe'],
  unready: [23, 'probe'],
  restarted: [23, 'crash'],
  ready: [23],
  // Coarser stages, used when only a Pod's events are known, and not its status.
  scheduled: [16],
  error: [20],
  'past start': [22],
  unhealthy: [23],
  stopped: [23],
} as const satisfies Record<string, readonly [AnswerStep, NodeObstacle?]>;

export type PodStage = keyof typeof stages;

export type ProbeKind = 'startup' | 'liveness' | 'readiness';

export interface Diagnosis {
  readonly stage: PodStage;
  readonly clue?: Clue | undefined;
  /** The cluster's message that supports the diagnosis. */
  readonly quote?: string | undefined;
  readonly container?: string | undefined;
  readonly isInit?: boolean;
  readonly exit?: Pick<ContainerStateTerminated, 'reason' | 'exitCode' | 'message'> | undefined;
  readonly restarts?: number;
  /** How the previous run ended, for a restarted container that's running but not ready. */
  readonly previous?: Diagnosis | undefined;
}

/** Returns the probe that got a container killed, or that keeps it from being ready. */
export function probeOf({ stage, clue }: { stage: string; clue?: Clue | undefined }): ProbeKind | undefined {
  const text = clue?.kind === 'killed by probe' ? clue.field : stage;
  return (['startup', 'liveness', 'readiness'] as const).find((probe) => text?.startsWith(probe));
}

/** Whether the kubelet killed a container for a failed probe or hook. Its exit code then says nothing. */
export const wasKilled = ({ clue }: Pick<Diagnosis, 'clue'>): boolean =>
  clue?.kind === 'killed by probe' || clue?.kind === 'hook failed';

export const stepOf = (stage: PodStage | undefined): AnswerStep | 0 => (stage ? stages[stage][0] : 0);
