/** The notes below a chapter's code: the one that an edit has caused, and what happens on the full cluster. */
import { type ReadonlySignal, useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect, useMemo } from 'preact/hooks';
import { describeGap } from '../../../compact/chapters/notes/left-out.ts';
import type { ClusterAnswer } from '../../../explain/bring/answer.ts';
import { labelGaps } from '../../../explain/bring/gaps.ts';
import type { ChapterFiles } from '../../../explain/chapters/files.ts';
import { code } from '../../../explain/words.ts';
import { loadQuietly } from '../../base/loading/load.ts';
import type { RunSlot } from '../../state/run/run-service.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import { AnswerView } from '../../widgets/cluster/answer-view.tsx';
import { drawNote } from '../../widgets/cluster/note.tsx';
import { openFullCluster } from './open-full-cluster.ts';
import type { CardResult } from './page-state.ts';
import type { PicturedRun } from './pictured-run.ts';

/** A running job holds up the verdict's, so an outdated one has to end soon. */
const GRACE_MS = 250;

interface Props {
  readonly card: { readonly cell: Cell; readonly bookFiles: ChapterFiles };
  readonly result: ReadonlySignal<CardResult>;
}

const needsFullCluster = ({ log, error, isOld }: PicturedRun): boolean =>
  !!log.gaps && !log.isCutOff && !error && !isOld;

export function CardNotes({ card, result }: Props): VNode {
  const { own, edit } = result.value;
  const slot = useAnswerSlot({ card, result });
  const fields = [...new Set(own.log.gaps?.map(({ field }) => field))];
  const status = slot.failure.value
    ? 'Couldn’t load the full cluster. Check your connection.'
    : 'Trying the full cluster…';
  const answer = slot.result.value ?? {
    verdict: labelGaps(own),
    sentences: [{ text: `${describeGap(fields)} ${status}` }],
  };
  const open = { label: 'Open this run on the full cluster', press: () => openFullCluster(card.cell, own) };
  return (
    <>
      {edit?.note && drawNote({ words: `${code(edit.file)}: ${edit.note.words}` })}
      {needsFullCluster(own) && (
        <div class="aside full-cluster-note" role="status">
          <AnswerView answer={answer} root="../" action={open} />
        </div>
      )}
    </>
  );
}

/** Runs the card's files on the full cluster whenever its run has gaps. The code for that only loads then. */
function useAnswerSlot({ card: { cell, bookFiles }, result }: Props): RunSlot<ClusterAnswer> {
  const loaded = useSignal<typeof import('../../../explain/bring/card-answer.ts') | undefined>(undefined);
  const isNeeded = needsFullCluster(result.value.own);
  useEffect(() => {
    if (isNeeded)
      void loadQuietly(() => import('../../../explain/bring/card-answer.ts')).then(
        (part) => (loaded.value = part),
      );
  }, [isNeeded]);
  return useMemo(
    () =>
      cell.store.service.want<ClusterAnswer>('extra', () => {
        const [{ own }, origin, part] = [result.value, cell.origin.value, loaded.value];
        const { files = {}, edited, log } = own;
        if (!part || !needsFullCluster(own) || origin.waitsForRun) return false;
        return {
          key: JSON.stringify([files, log.commands.map(({ line }) => line)]),
          graceMs: GRACE_MS,
          async run({ signal }) {
            const { answer } = await part.answerCarriedCard({ files, edited, log }, bookFiles, (program) =>
              cell.store.runner.run({ program, purpose: 'outlook', origin, signal }),
            );
            return answer;
          },
        };
      }),
    [],
  );
}
