/** Shows an error in a program's output, with its source, line, message and hint. */

import type { VNode } from 'preact';
import { isYaml } from '../../../runtime/card-text.ts';
import { errorKind, errorSourceLabels } from '../../../runtime/errors/error-kind.ts';
import type { CellError } from '../../../runtime/protocol.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import { SpokenPlace } from './spoken-place.tsx';
import { TraceList } from './trace-list.tsx';

export interface ErrorActions {
  /** Whether to show a TypeScript file's name before the line number. A YAML file's name is always shown. */
  readonly namesFiles?: boolean | undefined;
  /** Called when the reader clicks the error's line number. */
  readonly onLine?: ((line: number, column: number, file?: string) => void) | undefined;
  /** Called when the reader asks to rerun a program, after our own failure or with a longer time limit. */
  readonly onRerun?: ((limitMs?: number) => void) | undefined;
}

export function ProgramError({
  error,
  namesFiles,
  onLine,
  onRerun,
}: ErrorActions & { readonly error: CellError }): VNode {
  const { name, message, file, line, column = 1, hint, longerMs, chain, failure } = error;
  const fileName = file?.split('/').at(-1);
  const isNamed = file && (namesFiles || isYaml(file));
  const kind = errorKind(error);
  return (
    <div class={`error ${kind}`} role="alert">
      <p>
        <span class="whose">{errorSourceLabels[kind]}</span>{' '}
        {line !== undefined && (
          <>
            <SpokenPlace file={fileName} line={line} />
            <button type="button" class="place" onClick={() => onLine?.(line, column, file)}>
              {isNamed ? `${fileName}, line` : 'Line'} {line}
            </button>{' '}
          </>
        )}
        {!failure && <b>{name}</b>} <span class="message">{message}</span>
      </p>
      {hint && (
        <p class="hint">
          <TextWithCode of={hint} />
        </p>
      )}
      {(longerMs || failure) && onRerun && (
        <button type="button" class="plain-button" onClick={() => onRerun(longerMs)}>
          {longerMs ? `Run it for up to ${longerMs / 1000} s` : 'Try again'}
        </button>
      )}
      {chain && (
        <details class="chain">
          <summary>What led to this</summary>
          <TraceList events={chain} />
        </details>
      )}
    </div>
  );
}
