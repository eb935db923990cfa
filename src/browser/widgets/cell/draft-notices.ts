/** Shows a card's notices about its draft, such as that it waits for Run, or that a file was also changed elsewhere. */

import { withFile } from '../../../runtime/card-text.ts';
import type { Draft } from '../../state/saved-work/draft.ts';
import type { FileVersion } from '../../state/saved-work/file-edits.ts';
import { pageWork } from '../../state/saved-work/page-work.ts';
import type { ReplacementName } from '../../state/saved-work/replacement.ts';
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
  openChangedFile(text: string): void;
  replace(name: ReplacementName, text: string): void;
}

export function watchDraft(card: Card): void {
  const { draft, notices } = card;
  pageWork().isLate.subscribe((isLate) =>
    notices.show('late', isLate ? { tone: 'warning', message: pageWork().saveError ?? '' } : undefined),
  );
  draft.origin.subscribe(({ kind, waitsForRun }) => {
    const hasLinkNotice = notices.byName.peek()['link'] && draft.replacement?.name === 'link';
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
  const press = (): void => {
    const text = withFile(draft.text.peek(), name || undefined, content);
    card.openChangedFile(text);
    card.replace('restore', text);
  };
  return {
    tone: 'warning',
    message: `You also changed ${file} somewhere else, at ${formatTimestamp(revision.at)}. Every version is in the History under Tools.`,
    actions: [{ label: 'Use that version', press }],
  };
}

/** Formats a timestamp as a time of day, with the date unless it's today. */
export function formatTimestamp(at: number): string {
  const time = new Date(at);
  const day = time.toDateString() === new Date().toDateString() ? '' : `${time.toLocaleDateString()} `;
  return `${day}${time.toLocaleTimeString()}`;
}
