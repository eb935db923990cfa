/** The line next to a chapter's log that says where its run happened. After a failure, “Why?” opens the reason. */

import type { VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { useAnnouncement } from '../../base/dom/announce.ts';
import { SafeAdvice } from '../../base/dom/reload-advice.tsx';
import { reloadIfSafe } from '../../base/dom/unsaved-edits.ts';
import { load } from '../../base/loading/load.ts';
import { usesWebContainers } from '../../state/run/chosen-runtime.ts';
import type { Cell } from '../cell/cell.ts';
import { needsConsent, readyContainerFor } from '../cell/node/card-runtime.ts';
import type { ShownLog } from './shown-log.ts';

const READY = 'A WebContainer is ready.';
const FAILED = 'The WebContainer didn’t work, so your program runs in a Web Worker.';

interface Props {
  readonly cell: Cell;
  readonly run: ShownLog;
}

export function RuntimeStatus({ cell, run }: Props): VNode | null {
  const line = useRef<HTMLParagraphElement>(null);
  const { runtimes } = cell.store;
  const isAutomatic = usesWebContainers() && runtimes.automatic.value !== 'unavailable';
  const isShown = isAutomatic || runtimes.kind.value === 'webcontainer';
  const failure = needsConsent(cell) ? undefined : runtimes.failure.value;
  const [retries, setRetries] = useState(0);
  const [isOpen, setIsOpen] = useState(false);
  const outcome = failure ? FAILED : readyContainerFor(cell) && READY;
  // A failure is an earlier page's until this page has tried a container. If a failure has switched the page to
  // the sandbox, the card's own notice says so.
  const isNews = runtimes.node !== undefined && runtimes.kind.value !== 'sandbox';
  useAnnouncement(isShown && isNews && (() => outcome), retries);
  if (!isShown) return null;
  const ranIn = run.isOld ? undefined : run.log.ranIn;
  const needsReload = runtimes.needsReload.value;
  const retry = async (): Promise<void> => {
    // Move the focus away, because the button is about to disappear.
    line.current?.focus({ preventScroll: true });
    setIsOpen(false);
    cell.notices.show('runtime', undefined);
    const automatic = await load('Node.js', () => import('../cell/node/automatic.ts'));
    await automatic.retryContainer(runtimes);
    setRetries(retries + 1);
  };
  return (
    <p ref={line} class="runtime-status" tabIndex={-1}>
      {ranIn && `Ran in ${ranIn === 'sandbox' ? 'a Web Worker' : 'a WebContainer'}. `}
      {!failure && ranIn !== 'webcontainer' && describeContainer(cell)}
      {failure && ranIn === 'webcontainer' && 'It has stopped. '}
      {failure && ranIn && (
        <button type="button" aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
          Why?
        </button>
      )}
      {failure && ranIn && isOpen && (
        <span>
          {' '}
          <SafeAdvice of={failure} />{' '}
          <button
            type="button"
            class={needsReload ? 'if-saved' : undefined}
            onClick={needsReload ? reloadIfSafe : retry}
          >
            {needsReload ? 'Reload' : 'Try again'}
          </button>
        </span>
      )}
    </p>
  );
}

function describeContainer(cell: Cell): string {
  const { automatic, chosenBoot } = cell.store.runtimes;
  if (readyContainerFor(cell)) return READY;
  return automatic.value === 'trying' || chosenBoot.value === 'starting' ? 'A WebContainer is starting…' : '';
}
