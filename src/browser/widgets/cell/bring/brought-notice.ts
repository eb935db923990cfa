/** The notice after a chapter's files have come to a step: what they did there, and how that cluster differs. */
import { effect, untracked } from '@preact/signals';
import { describeAdmission, describeScheduling } from '../../../../explain/bring/describe-outcome.ts';
import { hasFavorite, readPodOutcomes } from '../../../../explain/bring/pod-outcome.ts';
import { type BringableFile, wrappers } from '../../../../explain/bring/wrappers.ts';
import { hasErrors } from '../../../../explain/questions/half-typed.ts';
import { formatList } from '../../../../explain/words.ts';
import type { Cell } from '../cell.ts';
import type { CardAction } from '../notices.tsx';
import { undo } from '../reset.ts';

/** The end of step 14's command, and the same with the label that redis has in chapter 3. */
const [PLAIN_COMMAND, DATA_COMMAND] = ["--image nginx')", "--image nginx -l team=data')"];

/**
 * Shows the notice until the card's text changes.
 * @param files the chapters' files that the card has
 * @param leftOut the reader's declarations that couldn't come along
 */
export function showBroughtNotice(
  cell: Cell,
  files: readonly BringableFile[],
  leftOut: readonly string[],
): void {
  const { notices, store } = cell;
  const text = cell.text.peek();
  const omissions =
    leftOut.length > 0
      ? [
          `Your changes to ${formatList(leftOut)} stay in the chapter, because this cluster can’t call that code.`,
        ]
      : [];
  /** @param file the file whose differences from the chapter's cluster matter most */
  const show = (
    results: readonly string[],
    actions: readonly CardAction[] = [],
    file = files.at(-1),
  ): void => {
    notices.show('bring', {
      tone: 'plain',
      message: (results.length > 0
        ? [...results, wrappers[file ?? 'admission.ts'].differences, ...omissions]
        : [`Brought your ${formatList(files)}.`]
      ).join(' '),
      actions: [...actions, { label: 'Undo', press: () => void undo(cell) }],
    });
    notices.closeWhen('bring', () => cell.text.value !== text);
  };
  const labelAsData = async (): Promise<void> => {
    cell.draft.endRevision();
    await cell.write(text.replace(PLAIN_COMMAND, DATA_COMMAND), 'restored');
    showBroughtNotice(cell, files, leftOut);
  };
  // The differences wait for the results, or a screen reader would read them twice.
  show([]);
  effect(function () {
    const run = store.latest.value;
    if (!notices.byName.value['bring']) return this.dispose();
    if (run?.cell?.code !== text || run.status === 'pending' || run.status === 'stopped') return;
    this.dispose();
    untracked(() => {
      const [pod] = readPodOutcomes(run);
      if (!pod || hasErrors(run)) return show(['Your code has an error here. The card shows where.']);
      const results = files.map(
        (file) =>
          `Your ${file} ${file === 'admission.ts' ? describeAdmission([pod]) : describeScheduling(pod)}`,
      );
      // Chapter 3's warm-up only has a favorite for the data team's Pods, and step 14 doesn't send one.
      const isFlat = pod.placement?.scores[0] && !hasFavorite(pod.placement);
      const mayPreferData = isFlat && files.includes('scheduler.ts') && text.includes(PLAIN_COMMAND);
      const actions = mayPreferData ? [{ label: 'Give nginx the label team=data', press: labelAsData }] : [];
      show(results, actions, pod.rejection && files.find((file) => file === 'admission.ts'));
    });
  });
}
