/** Tells code that the reader hasn't finished typing from a finished rule that the cluster objects to. */
import type { TraceEvent } from '#engine';
import type { Output } from '../../runtime/protocol.ts';

/** A `RangeError`, as for a score of 2000, is a finished rule. So is a webhook that only fails for some Pods. */
export const isHalfTyped = (outputs: readonly Output[], events: readonly TraceEvent[]): boolean =>
  hasBrokenYaml(events) ||
  (outputs.some((output) => output.kind === 'error' && output.error.name !== 'RangeError') &&
    !webhookWorksForSome(events));

/** Whether a run's code threw an error, or one of its YAML files couldn't be read. */
export const hasErrors = (run: {
  readonly outputs: readonly Output[];
  readonly events: readonly TraceEvent[];
}): boolean =>
  run.outputs.some(({ kind }) => kind === 'error') ||
  hasBrokenYaml(run.events) ||
  hasUnreadableFile(run.events);

/** Next to a file of policies or objects that can't be read, the last run's verdict would look like a pass. */
export const hasUnreadableFile = (events: readonly TraceEvent[]): boolean =>
  events.some(({ kind, data }) => kind === 'trial.failed' && !data.wasRead);

/** The file isn't YAML, has no known kind, or has a word where fields or a list belong, as in `resources: req`. */
const BROKEN =
  /error (?:parsing|validating|loading config file) \S+\.yaml|no matches for kind|cannot unmarshal string into .* of type (?:\[\]|map|v\d(?!\.Time))/;

/** An unknown field or an invalid value doesn't count: that manifest is finished, and the API server rejects it. */
export const hasBrokenYaml = (events: readonly TraceEvent[]): boolean =>
  events.some(
    ({ kind, data }) =>
      kind === 'command.finished' &&
      BROKEN.test(data.stderr) &&
      `${data.line} ${data.stderr}`.includes('.yaml'),
  );

function webhookWorksForSome(events: readonly TraceEvent[]): boolean {
  const failed = events.find((event) => event.kind === 'admission.failed')?.data.hook;
  return (
    failed !== undefined &&
    events.some(({ kind, data }) => kind === 'admission.mutated' && data.hook === failed)
  );
}
