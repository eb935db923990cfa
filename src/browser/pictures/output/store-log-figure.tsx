/** Draws a run of the small control plane on the course's pages: its log, with the nodes below. */
import type { VNode } from 'preact';
import { useContext } from 'preact/hooks';
import { storeLogIn } from '../../../compact/driver/check.ts';
import type { StoreLog } from '../../../compact/driver/store-log.ts';
import type { Output } from '../../../runtime/protocol.ts';
import { LogSheet, RowsCanOpen } from './store-log.tsx';
import { Trays } from './trays.tsx';

export function drawStoreLog(output: Output): VNode | undefined {
  const log = storeLogIn(output);
  return log && <StoreLogFigure log={log} />;
}

function StoreLogFigure({ log }: { readonly log: StoreLog }): VNode {
  return (
    <figure class="store-log">
      <LogSheet log={log} />
      <Trays log={log} />
      <figcaption class="caption">
        Each numbered row is one write to the store.
        {useContext(RowsCanOpen) && ' Select it to see the object.'}
      </figcaption>
    </figure>
  );
}
