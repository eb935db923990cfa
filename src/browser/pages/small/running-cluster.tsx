/** The right side of "Your cluster". The nodes and the prompt stay in view, and the log scrolls between them. */
import type { VNode } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { StoreLog } from '../../../compact/driver/store-log.ts';
import { useRepairAnnouncement } from '../../base/dom/announce.ts';
import { LogSheet } from '../../pictures/output/store-log.tsx';
import { Trays } from '../../pictures/output/trays.tsx';
import { ClusterError, type ErrorActions } from '../../widgets/cluster/cluster-error.tsx';
import { drawNote } from '../../widgets/cluster/note.tsx';
import { Prompt } from '../../widgets/cluster/prompt.tsx';
import type { ShownLog } from '../../widgets/cluster/shown-log.ts';
import { describeEdit } from './messages.ts';

export interface ClusterActions extends ErrorActions {
  type(lines: readonly string[]): void;
  remove(index: number): void;
  startOver(): void;
  undo(): void;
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
            drawNote={(note) =>
              drawNote(
                note,
                <>
                  For a full cluster, use <a href="../../playground/">the Playground</a>.
                </>,
              )
            }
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
