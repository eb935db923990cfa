/** Where a Pod that has a node can be. */
import type { ContainerStateTerminated } from '../../../engine/api/generated/core-v1.ts';
import type { AnswerStep } from '../steps.ts';
import type { Clue } from './clue.ts';

export type NodeObstacle = 'volume' | 'sandbox' | 'pull' | 'config' | 'init' | 'crash' | 'probe';

/** Each stage's step, and what a Pod is stuck on if it stays there. */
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
  // All that events show without the Pod's status.
  scheduled: [16],
  error: [20],
  'past start': [22],
  unhealthy: [23],
  stopped: [23],
} as const satisfies Record<string, readonly [AnswerStep, NodeObstacle?]>;

export type Stage = keyof typeof stages;

export interface Diagnosis {
  readonly stage: Stage;
  readonly clue?: Clue | undefined;
  /** The message from the cluster that shows it. */
  readonly quote?: string | undefined;
  readonly container?: string | undefined;
  readonly isInit?: boolean;
  readonly exit?: Pick<ContainerStateTerminated, 'reason' | 'exitCode'> | undefined;
  readonly restarts?: number;
}

export const stepOf = (stage: Stage | undefined): AnswerStep | 0 => (stage ? stages[stage][0] : 0);
