/**
 * The contents of a card's "Runs in" menu: the runtime options, and help if this page can't start a
 * WebContainer.
 */
import type { RefObject, VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { needsNode, outsideImports } from '../../../../runtime/needs-node.ts';
import { simulatedModule } from '../../../../runtime/sandbox/node/module-names.ts';
import { untriedNote } from '../../../../runtime/webcontainer/untried-note.ts';
import { offersWebContainer } from '../../../../runtime/webcontainer/webcontainer-key.ts';
import { SafeAdvice } from '../../../base/dom/reload-advice.tsx';
import { reloadIfSafe } from '../../../base/dom/unsaved-edits.ts';
import { type RuntimeChoice, shouldTryWebContainer } from '../../../state/run/chosen-runtime.ts';
import { checkIsolation, type Isolation, isolateByWorker, stopIsolating } from '../../offline/isolation.ts';
import type { Cell } from '../cell.ts';
import { clearFailure } from './automatic.ts';
import { bootInBackground, needsConsent, runtimeChoiceFor } from './card-runtime.ts';
import { chooseRuntime, rememberRuntime } from './choose-runtime.ts';

export interface RuntimeChoicesProps {
  readonly cell: Cell;
  /** The button that opened the menu. */
  readonly button: RefObject<HTMLButtonElement | null>;
  close(): void;
}

export function RuntimeChoices({ cell, button, close }: RuntimeChoicesProps): VNode {
  const [isolated, setIsolated] = useState<Isolation>();
  useEffect(() => {
    void checkIsolation().then(setIsolated);
  }, []);
  useEffect(() => void button.current?.nextElementSibling?.scrollIntoView({ block: 'nearest' }), [isolated]);
  const leave = (): void => {
    close();
    button.current?.focus();
  };
  const leaveOnEscape = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return;
    // Stop Escape from also exiting projector mode.
    event.preventDefault();
    leave();
  };
  const imported = outsideImports(cell.program.files).find((name) => !simulatedModule(name));
  const current = imported ? 'webcontainer' : runtimeChoiceFor(cell);
  const choose = (kind: RuntimeChoice): void => {
    leave();
    if (imported) return;
    const hadFailed = cell.store.runtimes.failure.peek() !== undefined;
    if (kind !== 'sandbox') clearFailure(cell.store.runtimes);
    if (kind === current) {
      if (hadFailed) bootInBackground(cell);
      return rememberRuntime(kind);
    }
    if (kind === 'webcontainer') cell.draft.allowNetwork();
    chooseRuntime(cell.store, kind);
    // Rerun in the new runtime, unless this is someone else's code that the reader hasn't run yet.
    if (!cell.origin.peek().waitsForRun) void cell.run();
  };
  const choice = (kind: RuntimeChoice, name: string, description: string, isPossible: boolean): VNode => (
    <button
      type="button"
      class="choice"
      aria-pressed={kind === current}
      disabled={!isPossible}
      onClick={() => choose(kind)}
    >
      <b>{name}</b> {description}
    </button>
  );
  return (
    <fieldset class="runtime-choices" aria-label="Where programs run" onKeyDown={leaveOnEscape}>
      {choice('automatic', 'Automatic', describeAutomatic(cell), offersWebContainer && !imported)}
      {choice('sandbox', 'Web Worker', 'Starts at once, and works offline.', !imported)}
      {choice(
        'webcontainer',
        'WebContainer',
        `Adds real Node.js, with npm and HTTP servers. Your browser downloads it from StackBlitz. ${untriedNote}`,
        offersWebContainer && crossOriginIsolated,
      )}
      <p>
        {imported ? (
          `This program imports ${imported}, so it needs Node.js.`
        ) : (
          <SafeAdvice of={`${describeNextRun(cell)} Your choice applies to all programs.`} />
        )}
      </p>
      {offersWebContainer ? (
        isolated && <IsolationControls isolated={isolated} isForAll={!imported} />
      ) : (
        <p>This copy of the book was built without WebContainers.</p>
      )}
    </fieldset>
  );
}

/** Says what Automatic does with this card's program, on this site and in this browser. */
function describeAutomatic(cell: Cell): string {
  const automatic = cell.store.runtimes.automatic.value;
  const isPossible = offersWebContainer && crossOriginIsolated && !needsConsent(cell);
  if (isPossible && needsNode(cell.program.files))
    return 'Uses a WebContainer if one can start, because this program imports from Node.js.';
  const isTried =
    automatic === 'untried' ? shouldTryWebContainer() : automatic !== 'failed' && automatic !== 'unavailable';
  return isPossible && cell.kind.prefersContainer && isTried
    ? 'Starts in a Web Worker. Run uses a WebContainer once one has passed a test.'
    : 'Uses a Web Worker here.';
}

/** Explains where this card's next run will happen. Returns '' if that's obvious from the selected option. */
function describeNextRun(cell: Cell): string {
  const kind = cell.store.runtimes.kind.value;
  const automatic = cell.store.runtimes.automatic.value;
  if (needsConsent(cell))
    return 'This card has code from a link, a handout or a file, so it stays in a Web Worker. If you choose WebContainer now, that code can use the internet.';
  if (kind === 'webcontainer') return '';
  if (needsNode(cell.program.files))
    return kind === 'sandbox' ? 'The Web Worker simulates what this program imports from Node.js.' : '';
  const failure = cell.store.runtimes.failure.value;
  if (failure && cell.store.runtimes.needsReload.value) return failure;
  if (failure)
    return `A WebContainer didn’t work in this browser, so programs stay in a Web Worker for up to a day. ${failure} To try again, choose Automatic.`;
  if (kind === 'sandbox' || !cell.kind.prefersContainer) return '';
  if (automatic === 'trying') return 'A WebContainer is starting in the background.';
  if (typeof automatic === 'object')
    return 'A WebContainer has passed the test, so Run uses it. Typing stays in a Web Worker.';
  return automatic === 'untried' && shouldTryWebContainer()
    ? 'Your first edit or Run starts a WebContainer in the background.'
    : '';
}

/**
 * Offers to add or remove the service worker that supplies the cross-origin isolation headers for
 * WebContainers.
 * @param isForAll whether adding it also selects WebContainer for all programs
 */
function IsolationControls({
  isolated,
  isForAll,
}: {
  readonly isolated: Isolation;
  readonly isForAll: boolean;
}): VNode | null {
  const [failure, setFailure] = useState<string>();
  const change = async (act: () => Promise<void>, kind?: RuntimeChoice): Promise<void> => {
    try {
      await act();
      if (kind) rememberRuntime(kind);
      reloadIfSafe();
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
            your browser, and you can remove it here.{' '}
            <span class="if-saved">The page reloads, and keeps your changes.</span>
          </p>
          <button
            type="button"
            class="if-saved"
            onClick={() => change(isolateByWorker, isForAll ? 'webcontainer' : undefined)}
          >
            Add the headers with a service worker
          </button>
        </>
      ) : (
        <button type="button" class="if-saved" onClick={() => change(stopIsolating, 'sandbox')}>
          Remove the service worker
        </button>
      )}
      {failure && <p role="alert">{failure}</p>}
    </>
  );
}
