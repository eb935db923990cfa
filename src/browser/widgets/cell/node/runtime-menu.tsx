/**
 * A card's "Runs in" button. It shows where the last run happened, and opens the lazy-loaded runtime options.
 */
import type { FunctionComponent, VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { Cell } from '../cell.ts';
import { NoticeView } from '../notices.tsx';
import { runtimeChoiceFor } from './card-runtime.ts';
import type { RuntimeChoicesProps } from './runtime-choices.tsx';
import './runtime-menu.css';

const NAMES = { automatic: 'Automatic', sandbox: 'Web Worker', webcontainer: 'WebContainer' } as const;

export function RuntimeMenu({ cell }: { readonly cell: Cell }): VNode {
  const button = useRef<HTMLButtonElement>(null);
  const [open, setOpen] = useState<{ RuntimeChoices: FunctionComponent<RuntimeChoicesProps> }>();
  const choice = runtimeChoiceFor(cell);
  const place = cell.runs.ranIn.value ?? choice;
  const toggle = async (): Promise<void> =>
    setOpen(open ? undefined : await cell.load('the menu', () => import('./runtime-choices.tsx')));
  return (
    <>
      <button ref={button} type="button" class="runs-in" aria-expanded={!!open} onClick={toggle}>
        {place === choice ? (
          `Runs in: ${NAMES[place]}`
        ) : (
          <>
            {/* After a status such as "Ran with your change", this finishes the sentence. */}
            <span class={cell.status.value?.leadsToRuntime ? 'visually-hidden' : undefined}>Ran </span>
            in {place === 'sandbox' ? 'a Web Worker' : 'a WebContainer'}
          </>
        )}
      </button>
      {open && <open.RuntimeChoices cell={cell} button={button} close={() => setOpen(undefined)} />}
      <div class="runtime-notice" aria-live="polite" aria-atomic="true">
        <NoticeView notices={cell.notices} name="runtime" />
      </div>
    </>
  );
}
