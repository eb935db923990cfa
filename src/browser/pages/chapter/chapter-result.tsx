/** The result at the bottom of a chapter's card: an error, or what a finished task has shown. */
import type { VNode } from 'preact';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import { useRepairAnnouncement } from '../../base/dom/announce.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import { ClusterError } from '../small/running-cluster.tsx';
import type { ShownLog } from '../small/shown-log.ts';

interface Props {
  readonly cell: Cell;
  readonly run: ShownLog;
  readonly outcome: string | undefined;
}

export function ChapterResult({ cell, run: { error, isOld }, outcome }: Props): VNode {
  useRepairAnnouncement(error !== undefined, !isOld);
  const actions = {
    goToLine: (line: number, column: number, file?: string) => void cell.editors.open(line, column, file),
    run: (timeoutMs?: number) => void cell.run({ timeoutMs }),
  };
  return (
    <div class="chapter-result">
      {error && <ClusterError error={error} isOld={isOld} actions={actions} />}
      {outcome && (
        <p class="outcome">
          <TextWithCode of={outcome} />
        </p>
      )}
    </div>
  );
}
