/** "Runs in: Sandbox" on a program's card. It opens the choices, which load on demand, and says how a boot is going. */
import type { FunctionComponent, VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { needsNode } from '../../../../runtime/needs-node.ts';
import type { Cell } from '../cell.ts';
import { NoticeView } from '../notices.tsx';
import { programWith } from '../source.ts';
import type { ChoicesProps } from './runtime-choices.tsx';
import './runtime-menu.css';

export function RuntimeMenu({ cell }: { readonly cell: Cell }): VNode {
  const button = useRef<HTMLButtonElement>(null);
  const [open, setOpen] = useState<{ RuntimeChoices: FunctionComponent<ChoicesProps> }>();
  const isNode =
    cell.store.runtimes.kind.value === 'webcontainer' ||
    needsNode(programWith(cell.source, cell.text.value).files);
  const toggle = async (): Promise<void> =>
    setOpen(open ? undefined : await cell.load('the menu', () => import('./runtime-choices.tsx')));
  return (
    <>
      <button ref={button} type="button" class="runs-in" aria-expanded={!!open} onClick={toggle}>
        Runs in: {isNode ? 'WebContainer' : 'Sandbox'}
      </button>
      {open && <open.RuntimeChoices cell={cell} button={button} close={() => setOpen(undefined)} />}
      <div class="runtime-notice" role="status">
        <NoticeView notices={cell.notices} name="runtime" />
      </div>
    </>
  );
}
