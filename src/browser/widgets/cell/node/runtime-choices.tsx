/** The open menu of a card: the sandbox or a WebContainer, and what to do if this page can't have a WebContainer. */
import type { RefObject, VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { outsideImports } from '../../../../runtime/needs-node.ts';
import type { CellRuntime } from '../../../../runtime/protocol.ts';
import { untriedNote } from '../../../../runtime/webcontainer/untried-note.ts';
import { offersWebContainer } from '../../../../runtime/webcontainer/webcontainer-key.ts';
import { type Isolation, isolateByWorker, isolation, stopIsolating } from '../../offline/isolation.ts';
import type { Cell } from '../cell.ts';
import { isForeign } from '../origin.ts';
import { chooseRuntime, rememberRuntime } from './choose-runtime.ts';

export interface ChoicesProps {
  readonly cell: Cell;
  /** The button that opened it. */
  readonly button: RefObject<HTMLButtonElement | null>;
  close(): void;
}

export function RuntimeChoices({ cell, button, close }: ChoicesProps): VNode {
  const [isolated, setIsolated] = useState<Isolation>();
  useEffect(() => {
    void isolation().then(setIsolated);
  }, []);
  useEffect(() => void button.current?.nextElementSibling?.scrollIntoView({ block: 'nearest' }), [isolated]);
  const leave = (): void => {
    close();
    button.current?.focus();
  };
  const leaveOnEscape = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return;
    // Otherwise, it would also leave the projector.
    event.preventDefault();
    leave();
  };
  const [imported] = outsideImports(cell.program.files);
  const current = imported ? 'webcontainer' : cell.store.runtimes.kind.value;
  const choose = (kind: CellRuntime['kind']): void => {
    leave();
    if (kind === current) return;
    chooseRuntime(cell.store, kind);
    // Someone else's code waits for Run.
    if (!isForeign(cell.origin.peek())) void cell.run();
  };
  const choice = (kind: CellRuntime['kind'], name: string, words: string, isPossible: boolean): VNode => (
    <button
      type="button"
      class="choice"
      aria-pressed={kind === current}
      disabled={!isPossible}
      onClick={() => choose(kind)}
    >
      <b>{name}</b> {words}
    </button>
  );
  return (
    <fieldset class="runtime-choices" aria-label="Where programs run" onKeyDown={leaveOnEscape}>
      {choice('sandbox', 'Sandbox', 'Starts at once, and works offline.', !imported)}
      {choice(
        'webcontainer',
        'WebContainer',
        `Adds real Node.js, with npm and HTTP servers. Your browser downloads it from StackBlitz. ${untriedNote}`,
        offersWebContainer && crossOriginIsolated,
      )}
      <p>
        {imported
          ? `This program imports ${imported}, so it needs Node.js.`
          : 'Your choice applies to all programs.'}
      </p>
      {offersWebContainer ? (
        isolated && <Headers isolated={isolated} isForAll={!imported} />
      ) : (
        <p>This copy of the book was built without WebContainers.</p>
      )}
    </fieldset>
  );
}

/** @param isForAll after the reload, all programs run in the WebContainer */
function Headers({
  isolated,
  isForAll,
}: {
  readonly isolated: Isolation;
  readonly isForAll: boolean;
}): VNode | null {
  const [failure, setFailure] = useState<string>();
  const change = async (act: () => Promise<void>, kind: CellRuntime['kind']): Promise<void> => {
    try {
      await act();
      rememberRuntime(kind);
      location.reload();
    } catch (error) {
      setFailure(
        `Couldn’t add or remove the service worker: ${error instanceof Error ? error.message : error}`,
      );
    }
  };
  if (isolated.kind === 'impossible') return <p>A WebContainer can’t start here. {isolated.why}</p>;
  if (isolated.kind === 'isolated' && !isolated.byWorker) return null;
  return (
    <>
      {isolated.kind === 'possible' ? (
        <>
          <p>
            WebContainers need two headers that this server doesn’t send. A service worker can add them in
            your browser, and you can remove it here. The page reloads, and keeps your changes.
          </p>
          <button
            type="button"
            onClick={() => change(isolateByWorker, isForAll ? 'webcontainer' : 'sandbox')}
          >
            Add the headers with a service worker
          </button>
        </>
      ) : (
        <button type="button" onClick={() => change(stopIsolating, 'sandbox')}>
          Remove the service worker
        </button>
      )}
      {failure && <p role="alert">{failure}</p>}
    </>
  );
}
