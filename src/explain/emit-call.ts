/** The location in the engine's source of a call that emits a trace event. Lines count from 1. */
export interface EmitCall {
  /** The path under packages/simulator/src. Events have it as their `source`. */
  readonly file: string;
  readonly kind: string;
  /** The call's index among the file's calls that emit this kind of event. */
  readonly call: number;
  readonly line: number;
  /** The name of the enclosing function, such as `schedulePod` or `#exit`. */
  readonly functionName: string;
}
