/** The button that toggles the panel with each call to the reader's plugin or hook, and its logs. */

import type { VNode } from 'preact';
import { loadForAction } from '../../base/loading/load.ts';
import type { Cell } from '../../widgets/cell/cell.ts';

export function CallsButton({ cell }: { readonly cell: Cell }): VNode {
  const { showsCall } = cell.playback;
  const toggle = async (button: HTMLElement): Promise<void> => {
    if (showsCall.peek()) cell.playback.closeCall();
    else
      (await loadForAction('the calls', () => import('../../widgets/cell/call/open-call.tsx')))?.openCall(
        cell,
        undefined,
        button,
      );
  };
  return (
    <button
      type="button"
      class="calls-button"
      aria-expanded={showsCall.value}
      onClick={(event) => void toggle(event.currentTarget)}
    >
      Calls and logs
    </button>
  );
}
