/** The line next to a chapter's log that says where its run happened, and how the WebContainer is doing. */
import type { VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { usesWebContainers } from '../../state/run/chosen-runtime.ts';
import type { Cell } from '../cell/cell.ts';
import { needsConsent, readyContainerFor } from '../cell/node/card-runtime.ts';
import type { ShownLog } from './shown-log.ts';

interface Props {
  readonly cell: Cell;
  readonly run: ShownLog;
}

export function RuntimeStatus({ cell, run }: Props): VNode | null {
  const line = useRef<HTMLParagraphElement>(null);
  const { runtimes } = cell.store;
  const isAutomatic = usesWebContainers() && runtimes.automatic.value !== 'unavailable';
  if (!isAutomatic && runtimes.kind.value !== 'webcontainer') return null;
  const ranIn = run.isOld ? undefined : run.log.ranIn;
  const failure = needsConsent(cell) ? undefined : runtimes.failure.value;
  const retry = async (): Promise<void> => {
    // Move the focus away, because the button is about to disappear.
    line.current?.focus({ preventScroll: true });
    cell.notices.show('runtime', undefined);
    const automatic = await cell.load('Node.js', () => import('../cell/node/automatic.ts'));
    await automatic?.retryContainer(runtimes);
  };
  return (
    <p ref={line} class="runtime-status" tabIndex={-1}>
      {ranIn && `Ran in ${ranIn === 'sandbox' ? 'a Web Worker' : 'a WebContainer'}. `}
      <span role="status">{failure ?? (ranIn !== 'webcontainer' && describeContainer(cell))}</span>{' '}
      {failure && (
        <button type="button" onClick={retry}>
          Try again
        </button>
      )}
    </p>
  );
}

function describeContainer(cell: Cell): string {
  const { automatic, chosenBoot } = cell.store.runtimes;
  if (readyContainerFor(cell)) return 'A WebContainer is ready for your next command.';
  return automatic.value === 'trying' || chosenBoot.value === 'starting' ? 'A WebContainer is starting…' : '';
}
