/**
 * A card's "Runs in" button. It shows where the last run happened, and opens the lazy-loaded runtime options.
 */
import type { FunctionComponent, VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { Cell } from '../cell.ts';
import { runtimeChoiceFor } from './card-runtime.ts';
import type { RuntimeChoicesProps } from './runtime-choices.tsx';
import './runtime-menu.css';

const NAMES = { automatic: 'Automatic', sandbox: 'Web Worker', webcontainer: 'WebContainer' } as const;

export function RuntimeMenu({ cell }: { readonly cell: Cell }): VNode | null {
  const button = useRef<HTMLButtonElement>(null);
  const [open, setOpen] = useState<{ RuntimeChoices: FunctionComponent<RuntimeChoicesProps> }>();
  if (cell.origin.value.kind === 'submission') return null;
  const choice = runtimeChoiceFor(cell);
  const place = cell.extensions.get('hasRuntimeInTools') ? choice : (cell.runs.ranIn.value ?? choice);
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
    </>
  );
}
