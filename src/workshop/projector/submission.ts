/**
 * Projects a participant's code, from a URL fragment such as `#submission/12/named`. The code doesn't run
 * until the instructor presses Run, and their own program is restored when they leave the projector view.
 */

import { convertText } from '../../browser/state/saved-work/migration/convert.ts';
import { SUBMITTED } from '../../browser/state/saved-work/origin.ts';
import { reachCard } from '../../browser/widgets/cell/reach-card.ts';
import { changedLines, tabsOf } from '../../browser/widgets/cell/source.ts';
import { functionAtLine } from '../../explain/chapters/functions.ts';
import { getJson } from '../client/class-api.ts';
import { loadInstructorKey } from '../client/instructor-key.ts';
import { buildContestProgram, CONTEST_CELL, contestCluster } from '../participant/contest.ts';
import { addMissingYamlFiles } from '../participant/sent-files.ts';
import { chapterOfCard, draftKeyOf } from '../protocol/chapter-cards.ts';
import type { Submission, WithText } from '../protocol/shared-code.ts';
import { isInSlide } from './in-slide.ts';
import { mirrorCard } from './mirror-card.ts';
import { openProjector } from './projector.ts';
import { showFunction } from './show-function.ts';

/**
 * Projects the submission. Returns a function that closes the view, or an error message, or undefined after a
 * navigation.
 */
export async function projectSubmission(hash: string): Promise<(() => void) | string | undefined> {
  const [, id, named] = hash.split('/');
  const submission = await getJson<WithText<Submission>>(`submissions/${Number(id)}`, loadInstructorKey());
  if ('error' in submission) return submission.error;
  const { cell: targetKey, text: sentText } = convertText({
    ...submission,
    cell: draftKeyOf(submission.cell),
  });
  const card = await reachCard(targetKey);
  if (!card) return undefined;
  const { cell } = card;
  await cell.whenOpen();
  // The instructor may have opened another submission in the meantime.
  if (location.hash !== hash) return undefined;
  const { key, tab, staticText: original = cell.source.original } = cell.source;
  const fullText = addMissingYamlFiles(sentText, cell.draft.savedText ?? original);
  const text =
    key === CONTEST_CELL
      ? buildContestProgram(fullText, contestCluster(cell.draft.savedText, original))
      : fullText;
  cell.swapText(() => cell.draft.show(text, SUBMITTED));
  const [sent, book] = [tabsOf(cell.source, sentText), tabsOf(cell.source, original)];
  cell.tabs.pick(
    [tab, ...Object.keys(sent)].find((name) => name && name in sent && sent[name] !== book[name]) ?? tab,
  );
  if (isInSlide()) mirrorCard(cell);
  cell.showStatusText('Not run yet', 'done');
  // Dim the picture until this code has run, because it still shows an earlier program's run.
  const picture = document.querySelector('one-pod-close-up');
  // `shown` is only set for a run with an engine's trace, which a chapter's run lacks.
  const shownRun = chapterOfCard(key) ? cell.state.started : cell.state.shown;
  const unsubscribe = shownRun.subscribe((run) =>
    picture?.toggleAttribute('inert', cell.origin.peek().waitsForRun || !run),
  );
  const name = submission.name || `participant ${submission.participant}`;
  const subject = submission.isOutdated ? 'An earlier attempt' : 'Code';
  const close = openProjector([card], 0, {
    title: named ? `${subject} by ${name}` : `${subject} from the room`,
    address: hash,
    onLeave() {
      unsubscribe();
      picture?.removeAttribute('inert');
      cell.swapText(() => cell.draft.showSaved());
      if (cell.kind.isPictured && !location.hash.startsWith('#submission/'))
        void cell.run({ purpose: 'typing' });
    },
  });
  if (chapterOfCard(key) && isInSlide()) {
    const code = cell.tabs.openText.peek();
    const edited = changedLines(book[cell.tabs.file] ?? '', code).flatMap(
      (line) => functionAtLine(code, line) ?? [],
    );
    if (edited[0]) showFunction(cell, edited[0]);
  }
  return close;
}
