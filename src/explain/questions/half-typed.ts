/** Tells code that the reader hasn't finished typing from a finished rule that the cluster objects to. */
import type { TraceEvent } from '#engine';
import type { Output } from '../../runtime/protocol.ts';

/** A `RangeError`, as for a score of 2000, is a finished rule. So is a webhook that only fails for some Pods. */
export const isHalfTyped = (outputs: readonly Output[], events: readonly TraceEvent[]): boolean =>
  outputs.some((output) => output.kind === 'error' && output.error.name !== 'RangeError') &&
  !webhookWorksForSome(events) &&
  // Next to a pasted file that can't be read, the last run's verdict would look like a pass.
  !events.some(({ kind, data }) => kind === 'trial.failed' && !data.wasRead);

function webhookWorksForSome(events: readonly TraceEvent[]): boolean {
  const failed = events.find((event) => event.kind === 'admission.failed')?.data.hook;
  return (
    failed !== undefined &&
    events.some(({ kind, data }) => kind === 'admission.mutated' && data.hook === failed)
  );
}
