/** The right side of "Your cluster". The nodes and the prompt stay in view, and the log scrolls between them. */
import type { VNode } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { Note, StoreLog } from '../../../compact/driver/store-log.ts';
import type { CellError } from '../../../runtime/protocol.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import { useRepairAnnouncement } from '../../base/dom/announce.ts';
import { SpokenPlace } from '../../pictures/output/spoken-place.tsx';
import { LogSheet } from '../../pictures/output/store-log.tsx';
import { Trays } from '../../pictures/output/trays.tsx';
import { fileNameOf } from '../../widgets/cell/source.ts';
import { describeEdit } from './messages.ts';
import { Prompt } from './prompt.tsx';
import type { ShownLog } from './shown-log.ts';

export interface ClusterActions {
  type(lines: readonly string[]): void;
  remove(index: number): void;
  startOver(): void;
  undo(): void;
  goToLine(line: number, column: number, file?: string): void;
  run(timeoutMs?: number): void;
}

interface Props extends ShownLog {
  readonly waitsForRun?: boolean;
  readonly canUndo?: boolean;
  /** Undefined when the view is prerendered at build time. */
  readonly actions?: ClusterActions;
}

export function RunningCluster({
  log,
  before,
  error,
  isOld,
  isStarting,
  waitsForRun,
  canUndo,
  actions,
}: Props): VNode {
  const allowed = waitsForRun ? undefined : actions;
  const scroller = useRef<HTMLElement>(null);
  const count = log.commands.length;
  const lines = log.commands.map(({ line }) => line).join('\n');
  const lastCount = useRef(count);
  const hasGrown = useMemo(() => count > lastCount.current, [lines]);
  // Scroll to the end only for a new command. After a code edit, the reader is watching the visible rows.
  useLayoutEffect(() => {
    if (hasGrown) scroller.current?.scrollTo(0, scroller.current.scrollHeight);
    lastCount.current = count;
  }, [lines]);
  const remove = (index: number): void => {
    if (index === count - 1) scroller.current?.focus({ preventScroll: true });
    allowed?.remove(index);
  };
  useRepairAnnouncement(error !== undefined, !isOld);
  let headline = before ? describeEdit(before, log) : 'Type a command, or change the code.';
  if (isOld)
    headline = waitsForRun ? 'Read this code, and then run it.' : 'This log is from before your changes.';
  if (isStarting) headline = 'Starting your cluster…';
  return (
    <>
      <header>
        {error ? <ClusterError error={error} isOld={isOld} actions={actions} /> : <h2>{headline}</h2>}
        {waitsForRun && (
          <button type="button" class="plain-button" onClick={() => actions?.run()}>
            Run it
          </button>
        )}
        <p class="visually-hidden" aria-live="polite" aria-atomic="true">
          {before ? headline : hasGrown && log.commands.at(-1)?.printed}
        </p>
      </header>
      <div class="store-log" data-old={isOld || undefined}>
        <Trays log={log} before={before} isBrief />
        <section ref={scroller} class="scroller" tabIndex={0} aria-label="The store’s log">
          <LogSheet
            log={log}
            before={before}
            onRemove={allowed && remove}
            onLine={actions?.goToLine}
            drawNote={drawNote}
          />
          {count <= 1 && (
            <p class="welcome">
              This is a small Kubernetes, and the code in the tabs makes its decisions. Each numbered row is
              one write to its store. Select a row to see the object.
            </p>
          )}
        </section>
        <Prompt log={log} suggestions={suggestionsFor(log)} onType={allowed?.type} />
      </div>
      <footer>
        <span>After each edit, these commands run again on a new cluster.</span>
        {canUndo && (
          <button type="button" onClick={() => actions?.undo()}>
            Undo
          </button>
        )}
        <button
          type="button"
          disabled={!allowed}
          title="Removes your commands, and keeps your code"
          onClick={() => allowed?.startOver()}
        >
          Start over
        </button>
      </footer>
    </>
  );
}

/** Suggests commands to type next in this cluster. */
function suggestionsFor({ commands, nodes }: StoreLog): string[] {
  const isNew = (command: string): boolean => !commands.some(({ line }) => line.includes(command));
  const pod = nodes.flatMap(({ pods }) => pods).at(-1)?.name;
  const forWeb = ['apply -f web.yaml', 'scale rs web --replicas 4'].find(isNew);
  return [forWeb, 'get pods', pod ? `delete pod ${pod}` : 'get nodes'].flatMap((command) =>
    command ? `kubectl ${command}` : [],
  );
}

/** @param root the relative path from the page to the title page */
export const drawNote = ({ words, needsPlayground }: Note, root = '../../'): VNode => (
  <p class="aside">
    <TextWithCode of={words} />{' '}
    {needsPlayground && (
      <>
        For the others, use <a href={`${root}playground/`}>the Playground</a>.
      </>
    )}
  </p>
);

interface ErrorProps {
  readonly error: CellError;
  readonly isOld?: boolean | undefined;
  readonly actions: Pick<ClusterActions, 'goToLine' | 'run'> | undefined;
}

export function ClusterError({ error, isOld, actions }: ErrorProps): VNode {
  const { file, line, column = 1, message, hint = '', longerMs } = error;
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
        {longerMs && (
          <button type="button" onClick={() => actions?.run(longerMs)}>
            Run it for up to {longerMs / 1000} s
          </button>
        )}
      </p>
    </div>
  );
}
