/** Opens a card's draft, and shows notices about it: that it waits for Run, or was edited in another tab. */
import { computed } from '@preact/signals';
import type { Draft } from '../../state/saved-work/draft.ts';
import { type PageWork, pageWork } from '../../state/saved-work/page-work.ts';
import { WAITING_MESSAGE } from '../../state/saved-work/work.ts';
import type { Notice, Notices } from './notices.tsx';
import { type CellSource, yamlExerciseOf } from './source.ts';

const WAITS_FOR_RUN_NOTICE: Notice = {
  tone: 'warning',
  message: 'This card has code from a link, a handout or a file. It doesn’t run until you press Run.',
};

export async function openDraft(draft: Draft, source: CellSource, notices: Notices): Promise<PageWork> {
  const work = await pageWork();
  await draft.open(work);
  if (work.lateOpening) notices.show('late', { tone: 'warning', message: WAITING_MESSAGE });
  void work.lateOpening?.then(() => notices.show('late', undefined));
  draft.origin.subscribe(({ kind, waitsForRun }) => {
    const hasLinkNotice = notices.byName.peek()['link'] && draft.undoable === 'link';
    notices.show(
      'waits',
      kind === 'outside' && waitsForRun && !hasLinkNotice ? WAITS_FOR_RUN_NOTICE : undefined,
    );
  });
  draft.conflict.subscribe((conflict) => {
    if (!conflict) return;
    const { ours, theirs } = conflict;
    notices.show('tab', {
      tone: 'warning',
      message: `You changed this program in another tab at ${formatTimestamp(theirs.at)}, so this tab shows that version. The one from here (${formatTimestamp(ours.at)}) is in the history.`,
      actions: [{ label: 'Undo', press: () => draft.write(ours.text, 'restored') }],
    });
  });
  const offerOfYaml: Notice = {
    tone: 'plain',
    message: 'This exercise is now in YAML. The TypeScript below still runs, and still counts.',
    actions: [{ label: 'Switch to YAML', press: () => draft.write(source.original, 'reset') }],
  };
  const isProgram = computed(() => source.yaml && !yamlExerciseOf(source, draft.text.value));
  isProgram.subscribe((is) => notices.show('yaml', is ? offerOfYaml : undefined));
  return work;
}

/** Formats a timestamp as a time of day, with the date unless it's today. */
export function formatTimestamp(at: number): string {
  const time = new Date(at);
  const day = time.toDateString() === new Date().toDateString() ? '' : `${time.toLocaleDateString()} `;
  return `${day}${time.toLocaleTimeString()}`;
}
