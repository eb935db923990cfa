/** Distinguishes code that the reader is still typing from finished code that the cluster rejects. */
import type { TraceEvent } from '#engine';
import type { Output } from '../../runtime/protocol.ts';

/**
 * Whether a run's errors suggest that the reader is still typing. A `RangeError`, as for a score of 2000,
 * doesn't count, and neither does a webhook that only fails for some Pods.
 */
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

/** Whether a scheduler plugin or an admission hook failed. Kubernetes handles that, so the run has an outcome. */
export const hasFailedRule = (events: readonly TraceEvent[]): boolean =>
  events.some(({ kind, data }) => kind === 'admission.failed' || (kind === 'cycle.failed' && data.error));

/**
 * Whether a trial couldn't read a file of policies or objects. If so, don't keep showing the previous run's
 * verdict, which would look like a pass.
 */
export const hasUnreadableFile = (events: readonly TraceEvent[]): boolean =>
  events.some(({ kind, data }) => kind === 'trial.failed' && !data.wasRead);

/**
 * Matches kubectl's errors for a file that isn't YAML, has an unknown kind, or has a string where an object
 * or a list belongs, as in `resources: req`.
 */
const BROKEN =
  /error (?:parsing|validating|loading config file) \S+\.yaml|no matches for kind|cannot unmarshal string into .* of type (?:\[\]|map|v\d(?!\.Time))/;

/**
 * Whether kubectl failed to parse a YAML file. An unknown field or an invalid value doesn't count, because
 * such a manifest is complete.
 */
export const hasBrokenYaml = (events: readonly TraceEvent[]): boolean =>
  events.some(
    ({ kind, data }) =>
      kind === 'command.finished' &&
      BROKEN.test(data.stderr) &&
      // kubectl also says "error validating" if it can't connect.
      !data.stderr.includes('failed to download openapi') &&
      `${data.line} ${data.stderr}`.includes('.yaml'),
  );

function webhookWorksForSome(events: readonly TraceEvent[]): boolean {
  const failed = events.find((event) => event.kind === 'admission.failed')?.data.hook;
  return (
    failed !== undefined &&
    events.some(({ kind, data }) => kind === 'admission.mutated' && data.hook === failed)
  );
}
