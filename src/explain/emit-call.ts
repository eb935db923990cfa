/** A call that emits an event, and the function that makes it. Lines count from 1. */
export interface EmitCall {
  /** The path under src/engine. Events have it as their `source`. */
  readonly file: string;
  readonly kind: string;
  /** Which of the file's calls for this kind it is, from 0. */
  readonly call: number;
  readonly line: number;
  /** As the file has it: `schedulePod`, `#exit`. */
  readonly functionName: string;
  readonly functionLine: number;
  readonly functionEndLine: number;
}
