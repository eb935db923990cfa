/** Says that one of the program's commands fails in one run, but not in the other. */
import type { TraceEvent } from '#engine';
import { ofKind } from '../../../explain/questions/run.ts';
import { clipped, type Part } from './sentence.ts';

export interface FailedCommand {
  /** Such as `kubectl wait`. */
  readonly name: string;
  readonly error: string;
}

/** Warnings, and log lines that begin with their level and the date. */
const NOT_AN_ERROR = /^(?:Warning:|[EWI]\d{4} |$)/;

/** Each program between runc and kubectl puts its own words in front, which would leave no room for the cause. */
const WAY_TO_RUNC = /^.*unable to start container process: (?:exec: )?/;

export const failedCommandsIn = (events: readonly TraceEvent[]): FailedCommand[] =>
  ofKind(events, 'command.finished').flatMap(({ data: { line, exitCode, stderr } }) => {
    const error = exitCode !== 0 && stderr.split('\n').find((each) => !NOT_AN_ERROR.test(each));
    return error ? { name: /^kubectl [a-z]\S*/.exec(line)?.[0] ?? 'kubectl', error: error.trim() } : [];
  });

/** @param printed the output of `after`. A program that doesn't show an error has expected it. */
export function newFailure(
  before: readonly FailedCommand[],
  after: readonly FailedCommand[],
  printed: string,
): readonly Part[] | undefined {
  const failed = after.find(
    ({ name, error }) => printed.includes(error) && !before.some((other) => other.name === name),
  );
  if (!failed) return undefined;
  const reason = failed.error.replace(/^error(?: from server(?: \(\w+\))?)?: /i, '').replace(WAY_TO_RUNC, '');
  return [{ mark: `${failed.name} fails` }, `: ${clipped(reason)}`];
}
