/**
 * Puts a participant's code on the projector, from an address such as `#submission/12/named`. The code waits for Run,
 * and the instructor's own program is back when they leave the projector.
 */

import { homeOf } from '../../browser/state/saved-work/home.ts';
import { SUBMITTED } from '../../browser/state/saved-work/origin.ts';
import { cellsIn } from '../../browser/widgets/cell/cell-element.tsx';
import { isStepProgram, tabsOf } from '../../browser/widgets/cell/source.ts';
import { leadToCell } from '../../browser/widgets/permalink/lead-to-cell.ts';
import { getJson } from '../client/ask-server.ts';
import { savedKey } from '../client/instructor-key.ts';
import { CONTEST_CELL, contestCluster, contestEntry } from '../participant/contest.ts';
import { withOwnFiles } from '../participant/sent-files.ts';
import type { Submission, WithText } from '../protocol/shared-code.ts';
import { openProjector } from './projector.ts';

/** Returns a function that leaves the projector, or a sentence that says why it didn't open. */
export async function projectSubmission(hash: string): Promise<(() => void) | string | undefined> {
  const [, id, named] = hash.split('/');
  const submission = await getJson<WithText<Submission>>(`submissions/${Number(id)}`, savedKey());
  if ('error' in submission) return submission.error;
  const home = homeOf(submission.cell, submission.text);
  const card = cellsIn(document).find(({ cell }) => cell.source.key === home);
  if (!card && (await leadToCell(home))) return undefined;
  if (!card) return `This page doesn’t have the program ${submission.cell}.`;
  const { cell } = card;
  await cell.keep();
  // The instructor may have clicked on another one in the meantime.
  if (location.hash !== hash) return undefined;
  const { key, original, tab } = cell.source;
  const whole = withOwnFiles(submission.text, cell.draft.savedText ?? original);
  const text =
    key === CONTEST_CELL ? contestEntry(whole, contestCluster(cell.draft.savedText, original)) : whole;
  cell.swapText(() => cell.draft.show(text, SUBMITTED));
  const [sent, book] = [tabsOf(cell.source, submission.text), tabsOf(cell.source, original)];
  cell.tabs.pick(
    [tab, ...Object.keys(sent)].find((name) => name && name in sent && sent[name] !== book[name]) ?? tab,
  );
  cell.say('Not run yet', 'done');
  // Until this code has run, the picture is about someone else's.
  const picture = document.querySelector('one-pod-close-up');
  const unsubscribe = cell.store.run.subscribe((run) =>
    picture?.toggleAttribute('inert', cell.origin.peek().waitsForRun || run?.cell?.key !== key),
  );
  const name = submission.name || `participant ${submission.participant}`;
  return openProjector([card], 0, {
    title: named ? `Code by ${name}` : 'Code from the room',
    address: hash,
    onLeave() {
      unsubscribe();
      picture?.removeAttribute('inert');
      cell.swapText(() => cell.draft.showSaved());
      if (isStepProgram(cell.source) && !location.hash.startsWith('#submission/'))
        void cell.run({ trigger: 'typing' });
    },
  });
}
