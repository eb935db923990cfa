/** Gives a step's picture the switch "Edited | Original" for an edit on another step, and draws that run. */
import { computed, signal } from '@preact/signals';
import type { Scene } from '../../../pictures/close-ups/scene.ts';
import { runContinued } from '../../../state/run/continued-run.ts';
import { type RememberedEdit, readRememberedEdit, rememberEdit } from '../../../state/run/remembered-edit.ts';
import { pageWork } from '../../../state/saved-work/page-work.ts';
import { savedTextOf } from '../../../state/saved-work/revision.ts';
import type { Cell } from '../../cell/cell.ts';
import type { StepRuns } from '../step-runs.ts';
import { buildEditedScene } from './edited-scene.ts';

export async function connectEarlierEdit(
  edit: RememberedEdit,
  runs: StepRuns,
  { step, store }: Cell,
): Promise<void> {
  if (!(await checkStillCurrent(edit))) return;
  const showsEdited = signal(edit.showsEdited);
  const { result: drawn, isPending } = store.service.want<Scene | undefined>(
    'picture',
    () =>
      showsEdited.value && {
        key: edit.code,
        async run(ticket) {
          const run = await runContinued(edit.program, store.runtimes.sandbox, ticket);
          return run && buildEditedScene(runs.card.closeUp, step, run, edit);
        },
      },
  );
  const choose = (isEdited: boolean): void => {
    showsEdited.value = isEdited;
    rememberEdit({ ...edit, showsEdited: isEdited });
    if (isEdited) runs.resetCopy();
  };
  const describe = (): string => {
    if (!showsEdited.value) return `Without your change in step ${edit.step}`;
    if (isPending.value) return 'Running your change…';
    return drawn.value
      ? `With your change in step ${edit.step}`
      : 'Couldn’t run your change, so this is the original.';
  };
  runs.earlierEdit.value = {
    isListed: step in edit.steps,
    program: edit.program,
    scene: drawn,
    name: computed(() => ({ text: describe(), sides: { showsEdited: showsEdited.value, choose } })),
  };

  // Check again when the reader comes back from another tab, or with the Back button.
  const recheck = async (): Promise<void> => {
    if (await checkStillCurrent(edit)) showsEdited.value = readRememberedEdit()?.showsEdited ?? false;
    else runs.earlierEdit.value = undefined;
  };
  document.addEventListener('visibilitychange', () => document.hidden || void recheck());
  pageWork().listen((message) => {
    const hasChanged = message.type === 'revision' && message.revision.cell === edit.key;
    if (!hasChanged || !runs.earlierEdit.peek() || savedTextOf(message.revision) === edit.savedText) return;
    rememberEdit(undefined);
    runs.earlierEdit.value = undefined;
  });
}

/** Whether the tab still remembers this edit. Forgets the edit if its card has changed since, in any tab. */
async function checkStillCurrent({ key, code, savedText }: RememberedEdit): Promise<boolean> {
  if (readRememberedEdit()?.code !== code) return false;
  const work = pageWork();
  const isCurrent =
    work.saveError !== undefined || savedTextOf((await work.history(key)).at(-1)) === savedText;
  if (!isCurrent) rememberEdit(undefined);
  return isCurrent;
}
