/** The trace events of a comparison, which has a trace of its own. */
import type { ComparedDay, Comparison } from './comparison.ts';

/** An event from the scheduler's attempt to place a Pod. */
export interface AttemptEvent {
  readonly kind: string;
  readonly data: object;
}

export interface ComparisonEvents {
  'comparison.started': Omit<Comparison, 'days' | 'repeats'>;
  'comparison.day': ComparedDay & {
    /** The custom scheduler's attempts, as JSON of `AttemptEvent[]`. A large cluster only has them for its first days. */
    readonly attempts?: string;
  };
  'comparison.ended': Pick<
    Comparison,
    | 'repeats'
    | 'missing'
    | 'untested'
    | 'absent'
    | 'misread'
    | 'uniform'
    | 'hasUnitlessSleep'
    | 'labelsRead'
    | 'dateReadAt'
  >;
}
