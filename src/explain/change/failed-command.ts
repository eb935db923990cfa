/** Says that one of the program's commands fails in one run, but not in the other. */
import type { TraceEvent } from '#engine';
import { ofKind } from '../questions/run.ts';
import { clipMessage, type SentencePart } from './sentence.ts';

export interface FailedCommand {
  readonly line: string;
  /** The command without its arguments, such as `kubectl wait`. */
  readonly name: string;
  readonly error: string;
}

/** Matches the lines of stderr to skip: warnings, empty lines, and log lines such as `E0102 …`. */
const NOT_AN_ERROR = /^(?:Warning:|[EWI]\d{4} |$)/;

/**
 * Matches the prefixes that each layer between runc and kubectl adds to an error. They'd crowd out the cause.
 */
const RUNC_ERROR_PREFIX = /^.*unable to start container process: (?:exec: )?/;

export const failedCommandsIn = (events: readonly TraceEvent[]): FailedCommand[] =>
  ofKind(events, 'command.finished').flatMap(({ data: { line, exitCode, stderr } }) => {
    const error = stderr
      .split('\n')
      .find((each) => exitCode !== 0 && !NOT_AN_ERROR.test(each))
      ?.replace(/^error(?: from server(?: \(\w+\))?)?: /i, '')
      .replace(RUNC_ERROR_PREFIX, '');
    return error ? { line, name: /^kubectl [a-z]\S*/.exec(line)?.[0] ?? 'kubectl', error: error.trim() } : [];
  });

/**
 * Describes the first command that fails in `after` but not in `before`.
 * @param printed the output of `after`. An error that the program doesn't print counts as expected, unless its
 * command is new.
 */
export function describeNewFailure(
  before: readonly FailedCommand[],
  after: readonly FailedCommand[],
  printed: string,
  isNew: (line: string) => boolean,
): readonly SentencePart[] | undefined {
  const failed = after.find(
    ({ line, name, error }) =>
      (printed.includes(error) || isNew(line)) && !before.some((other) => other.name === name),
  );
  return failed && [{ mark: `${failed.name} fails` }, `: ${clipMessage(failed.error)}`];
}
