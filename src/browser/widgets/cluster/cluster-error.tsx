/** Shows the error that ended a run of the compact cluster, with a button that goes to its line. */
import type { VNode } from 'preact';
import type { CellError } from '../../../runtime/protocol.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import { SpokenPlace } from '../../pictures/output/spoken-place.tsx';
import { fileNameOf } from '../cell/source.ts';

export interface ErrorActions {
  goToLine(line: number, column: number, file?: string): void;
  run(timeoutMs?: number): void;
}

interface ErrorProps {
  readonly error: CellError;
  readonly isOld?: boolean | undefined;
  readonly actions: ErrorActions | undefined;
}

export function ClusterError({ error, isOld, actions }: ErrorProps): VNode {
  const { file, line, column = 1, message, hint = '', longerMs, failure } = error;
  return (
    <div class="bug" role="alert">
      {file && line && <SpokenPlace file={fileNameOf(file)} line={line} />}
      <b>
        {file && line && (
          <button type="button" onClick={() => actions?.goToLine(line, column, file)}>
            {fileNameOf(file)}, line {line}:
          </button>
        )}{' '}
        <TextWithCode of={message} />
      </b>
      <p>
        <TextWithCode of={hint} /> {isOld && 'The log isn’t from this code.'}{' '}
        {(longerMs || failure) && (
          <button type="button" onClick={() => actions?.run(longerMs)}>
            {longerMs ? `Run it for up to ${longerMs / 1000} s` : 'Try again'}
          </button>
        )}
      </p>
    </div>
  );
}
