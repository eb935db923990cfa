import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { describeEvent } from '../../browser/base/words/describe-event.ts';
import { Output } from '../../browser/pictures/output/output.tsx';
import { RowsCanOpen } from '../../browser/pictures/output/store-log.tsx';
import { drawStoreLog } from '../../browser/pictures/output/store-log-figure.tsx';
import { EventDescriberContext } from '../../browser/pictures/output/trace-list.tsx';
import type { Output as ProgramOutput } from '../../runtime/protocol.ts';

/** A program's output as HTML, for the pages that the build writes. */
export const outputHtml = (outputs: readonly ProgramOutput[], { isForPrint = false } = {}): string =>
  renderToString(
    h(
      EventDescriberContext.Provider,
      { value: describeEvent },
      h(RowsCanOpen.Provider, { value: !isForPrint }, h(Output, { outputs, drawCustomView: drawStoreLog })),
    ),
  );
