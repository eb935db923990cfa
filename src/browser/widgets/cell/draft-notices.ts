/** Shows a card's notices about its draft, such as that it waits for Run, or has two versions of a file. */

import { withFile } from '../../../runtime/card-text.ts';
import type { Draft } from '../../state/saved-work/draft.ts';
import type { FileVersion } from '../../state/saved-work/file-edits.ts';
import { pageWork } from '../../state/saved-work/page-work.ts';
import type { RevisionReason } from '../../state/saved-work/revision.ts';
import { WAITING_MESSAGE } from '../../state/saved-work/work.ts';
import type { Notice, Notices } from './notices.tsx';
import { type CellSource, fileNameOf, firstFileOf } from './source.ts';

const WAITS_FOR_RUN_NOTICE: Notice = {
  tone: 'warning',
  message: 'This card has code from a link, a handout or a file. It doesn’t run until you press Run.',
};

/** The part of a `Cell` that the notices need. */
interface Card {
  readonly draft: Draft;
  readonly source: CellSource;
  readonly notices: Notices;
  change(text: string, reason: RevisionReason): void;
}

export function watchDraft(card: Card): void {
  const { draft, notices } = card;
  pageWork().isLate.subscribe((isLate) =>
    notices.show('late', isLate ? { tone: 'warning', message: WAITING_MESSAGE } : undefined),
  );
  draft.origin.subscribe(({ kind, waitsForRun }) => {
    const hasLinkNotice = notices.byName.peek()['link'] && draft.replacement?.reason === 'link';
    notices.show(
      'waits',
      kind === 'outside' && waitsForRun && !hasLinkNotice ? WAITS_FOR_RUN_NOTICE : undefined,
    );
  });
  draft.conflicts.subscribe((versions) => {
    for (const version of versions) notices.show(`conflict ${version.name}`, describeConflict(card, version));
  });
}

function describeConflict(card: Card, { name, revision, content = '' }: FileVersion): Notice {
  const { draft, source } = card;
  const file = name || fileNameOf(firstFileOf(source));
  const press = (): void => card.change(withFile(draft.text.peek(), name || undefined, content), 'restored');
  return {
    tone: 'warning',
    message: `You changed ${file} in two places, so we kept both versions. The other one, from ${formatTimestamp(revision.at)}, is in the History under Tools.`,
    actions: [{ label: 'Use the other version', press }],
  };
}

/** Formats a timestamp as a time of day, with the date unless it's today. */
export function formatTimestamp(at: number): string {
  const time = new Date(at);
  const day = time.toDateString() === new Date().toDateString() ? '' : `${time.toLocaleDateString()} `;
  return `${day}${time.toLocaleTimeString()}`;
}
