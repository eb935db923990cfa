/** The format of tests/golden/recordings/life. The recorder and the player share it. */
import type { KubeObject } from '../../../../src/api/object.ts';

/** The name of the Service that receives a scenario's HTTP requests. */
export const SERVICE = 'web';
export const REQUESTS_PER_SECOND = 20;
export const TIMEOUT_SECONDS = 2;

export type Action =
  /** A kubectl command line, in which `$POD` stands for the first Pod that `kubectl get pods` lists. */
  | { readonly kubectl: string }
  | { readonly create: KubeObject }
  | { readonly sleep: number }
  | { readonly request: 'once' | 'start' | 'stop' }
  | { readonly kubelet: 'stop' | 'start' };

export interface Scenario {
  readonly name: string;
  /** The setup actions. What happens during them isn't compared. */
  readonly given: readonly Action[];
  readonly actions: readonly Action[];
}

export interface Recording extends Scenario {
  readonly format: 'life';
  readonly versions: Readonly<Record<string, string>>;
  readonly runs: readonly RecordedRun[];
}

export interface RecordedRun {
  readonly requests: { readonly sent: number; readonly lost: number };
  readonly timeline: readonly TimelineEntry[];
}

/** An observation with its time, in milliseconds since the first of the scenario's `actions`. */
export type TimelineEntry = { readonly id?: string; readonly at: number } & Observation;

export type RequestOutcome = 'answered' | 'refused' | 'timed out' | 'reset';

export type Observation =
  | ObjectChange
  | { readonly kind: 'command'; readonly line: string; readonly ms: number; readonly output: string }
  | { readonly kind: 'kubelet'; readonly what: 'stop' | 'start' }
  | { readonly kind: 'event'; readonly object: string; readonly reason: string; readonly message: string }
  | { readonly kind: 'signal'; readonly pod: string; readonly signal: string }
  | { readonly kind: 'node'; readonly pod: string; readonly what: string }
  | {
      readonly kind: 'rules';
      readonly ms?: number;
      readonly pods: readonly string[];
      readonly lines?: string[];
    }
  | {
      readonly kind: 'request';
      readonly outcome: RequestOutcome;
      readonly pod?: string;
      readonly error?: string;
    };

export interface ObjectChange {
  readonly kind: 'object';
  /** The object's kind and name, such as `Pod/web-1`. */
  readonly object: string;
  readonly revision: number;
  /** The object's recorded fields, or null if it was deleted. */
  readonly state: ObjectState | null;
}

export type ObjectState = Readonly<Record<string, string | number | boolean | undefined>>;

export const isRecording = (content: unknown): content is Recording =>
  (content as Partial<Recording> | null)?.format === 'life';

const outcomes: Readonly<Record<number, RequestOutcome>> = { 0: 'answered', 7: 'refused', 28: 'timed out' };

/** How a request ended, by curl's exit code. */
export const outcomeOf = (exitCode: number): RequestOutcome => outcomes[exitCode] ?? 'reset';
