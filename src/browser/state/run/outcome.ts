/** Tells a program's own failure from ours, such as a download that failed, or a worker that didn't start in time. */
import { SandboxError, type SandboxFailure } from '../../../runtime/failure.ts';
import type { CellError, Output } from '../../../runtime/protocol.ts';

/** Only `finished` and `failed` say anything about the reader's code. A timeout after the start is `failed`. */
export type Outcome =
  | { readonly kind: 'finished' }
  | { readonly kind: 'failed'; readonly error: CellError }
  | { readonly kind: 'not run'; readonly failure: SandboxFailure };

interface HasOutputs {
  readonly outputs: readonly Output[];
}

export function outcomeOf({ outputs }: HasOutputs): Outcome {
  const errors = outputs.flatMap((output) => (output.kind === 'error' ? output.error : []));
  const failure = errors.find((error) => error.failure)?.failure;
  if (failure) return { kind: 'not run', failure };
  return errors[0] ? { kind: 'failed', error: errors[0] } : { kind: 'finished' };
}

export const wasNotRun = (run: HasOutputs | undefined): boolean =>
  run !== undefined && outcomeOf(run).kind === 'not run';

/** Ends a job of the run service if we couldn't run its program, so that nothing draws a conclusion from that run. */
export function throwIfNotRun(run: HasOutputs): void {
  const outcome = outcomeOf(run);
  if (outcome.kind === 'not run') throw new SandboxError(outcome.failure);
}
