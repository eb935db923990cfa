/** Shows the return value, logs and arguments of one call to the reader's plugin or hook. */
import type { VNode } from 'preact';
import { capitalized, count } from '../../../../explain/words.ts';
import { placeReaderCode } from '../../../../runtime/errors/reader-code-place.ts';
import type { CallDetails, CellError } from '../../../../runtime/protocol.ts';
import { TextWithCode } from '../../../base/code/text-with-code.tsx';
import type { Cell } from '../cell.ts';
import { explainMistakes } from '../mistakes.ts';
import { buildCardProgram } from '../source.ts';
import { LogLines } from './logs.tsx';
import type { NumberedCall } from './rounds.ts';
import { ValueTree } from './value-tree.tsx';

interface Props {
  readonly cell: Cell;
  /** The card's code at the time of the call. */
  readonly code: string;
  readonly call: NumberedCall;
  readonly details: CallDetails;
}

/** The paths that start expanded in the argument tree, because most plugins and hooks read them. */
const OPEN_ARGUMENTS = ['node', 'scores', 'request', 'request/object'];
const OPEN_RESULTS = ['patch', 'patch/0', 'status', 'reasons', 'warnings'];

export function CallDetailsView({ cell, code, call, details }: Props): VNode {
  const { returned, given, logs, omittedLogs } = details;
  const error = details.error && explainError(cell, code, details.error);
  const passes = !error && call.method === 'filter' && returned?.root === 'undefined';
  return (
    <dl>
      <div class="call-result" data-failed={error ? '' : undefined}>
        <dt>{error && !returned ? 'Threw' : 'Returned'}</dt>
        <dd>
          {error?.line !== undefined && (
            <button
              type="button"
              class="call-link"
              onClick={() => void cell.editors.open(error.line, error.column, error.file)}
            >
              Line {error.line}
            </button>
          )}
          {typeof returned?.root === 'number' ? (
            <ValueTree label="Returned" table={returned} openAtFirst={OPEN_RESULTS} />
          ) : (
            <samp translate={false}>{returned?.root ?? error?.name}</samp>
          )}
          {passes && <span class="call-aside"> means that the node passes.</span>}
          {!returned && !error && 'Nothing. The call was still waiting when the program ended.'}
          {error && <ErrorMessage lines={describeError(details, error)} />}
        </dd>
      </div>
      <div>
        <dt>Logged</dt>
        <dd>
          <LogLines key={call.index} messages={logs.map((text) => ({ text }))} atFirst={6} />
          {omittedLogs > 0 && (
            <p class="call-aside">
              We didn’t keep {count(omittedLogs, logs.length > 0 ? 'more message' : 'message')}, because the
              run logged so much.
            </p>
          )}
          {logs.length + omittedLogs === 0 && (
            <p class="call-aside">
              Nothing. What you print with <code>console.log</code> appears here.
            </p>
          )}
        </dd>
      </div>
      <div class="call-arguments">
        <dt>Arguments</dt>
        <dd>
          <ValueTree label="Arguments" table={given} openAtFirst={OPEN_ARGUMENTS} />
        </dd>
      </div>
    </dl>
  );
}

/** Adds a line number and a hint to a call's error, matching those in the card's result. */
function explainError({ source, kind, state, places }: Cell, code: string, error: CellError): CellError {
  const placed = placeReaderCode(error, buildCardProgram(source, code));
  const run = { outputs: [{ kind: 'error', error: placed } as const], events: [] };
  const known = state.result.value?.outputs.find(
    (each) =>
      each.kind === 'error' && each.error.line === placed.line && each.error.message.endsWith(error.message),
  );
  const output = known ?? explainMistakes({ source, kind }, code, run, places).outputs[0];
  return output?.kind === 'error' ? { ...output.error, message: error.message } : placed;
}

/**
 * Returns the paragraphs that explain a call's error. For an invalid return value, they only say what was
 * expected, because the panel already shows the value and the node.
 */
function describeError(
  { error, returned }: CallDetails,
  { message, hint }: CellError,
): (string | undefined)[] {
  if (!returned || !error?.expected) return [message, hint];
  // Omit a hint that came from the engine, because it repeats the node's name.
  return [`${capitalized(error.expected)}.`, error.hint ? undefined : hint];
}

const ErrorMessage = ({ lines }: { readonly lines: readonly (string | undefined)[] }): VNode => (
  <div role="alert">
    {lines.map(
      (line) =>
        line && (
          <p key={line}>
            <TextWithCode of={line} />
          </p>
        ),
    )}
  </div>
);
