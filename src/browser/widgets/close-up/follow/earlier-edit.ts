/** Connects the notice about an edit on another step, and draws that edit's run if the reader asks for it. */
import { computed, effect, signal } from '@preact/signals';
import type { Scene } from '../../../pictures/close-ups/scene.ts';
import { runContinued } from '../../../state/run/continued-run.ts';
import { type RememberedEdit, readRememberedEdit, rememberEdit } from '../../../state/run/remembered-edit.ts';
import { pageWork } from '../../../state/saved-work/page-work.ts';
import { savedTextOf } from '../../../state/saved-work/revision.ts';
import type { Cell } from '../../cell/cell.ts';
import type { EarlierEdit, StepRuns } from '../step-runs.ts';
import { buildEditedScene } from './edited-scene.ts';

export async function connectEarlierEdit(
  notice: HTMLElement,
  runs: StepRuns,
  { step, store }: Cell,
): Promise<void> {
  const edit = readRememberedEdit();
  const isClosed = signal(false);
  const close = (): void => {
    isClosed.value = true;
    notice.hidden = true;
    runs.earlierEdit.value = undefined;
  };
  if (!edit || !(await checkStillCurrent(edit))) return close();

  const isListed = step in edit.steps;
  const keepsOwnRun = !isListed && notice.hasAttribute('data-keeps-own-run');
  const showsEdited = signal(edit.showsEdited);
  const { result: drawn, isPending } = store.service.want<Scene | undefined>(
    'picture',
    () =>
      showsEdited.value &&
      !keepsOwnRun && {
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
    if (isPending.value) return 'Running your change…';
    return drawn.value
      ? `Your change in step ${edit.step}`
      : 'Couldn’t run your change, so this is the original.';
  };
  const offer: EarlierEdit = {
    isListed,
    program: edit.program,
    scene: drawn,
    name: computed(() => ({
      text: showsEdited.value ? describe() : '',
      sides: { showsEdited: showsEdited.value, choose },
    })),
  };

  const toggle = notice.querySelector('[data-action="toggle"]') as HTMLElement;
  const focusPicture = (): void => document.getElementById('picture')?.focus({ preventScroll: true });
  toggle.addEventListener('click', () => {
    choose(!showsEdited.peek());
    if (notice.hidden) focusPicture();
  });
  effect(() => {
    if (isClosed.value) return;
    notice.hidden = !isListed && !showsEdited.value;
    toggle.textContent = showsEdited.value ? 'Show the original' : 'Show mine';
    notice.toggleAttribute('data-edited', showsEdited.value);
    if (notice.hidden || keepsOwnRun) return;
    // The picture keeps its switch even if the notice goes away, so that the reader can switch back.
    runs.earlierEdit.value = offer;
  });
  notice.querySelector('[data-action="dismiss"]')?.addEventListener('click', () => {
    rememberEdit(undefined);
    close();
    focusPicture();
  });

  // Check again when the reader comes back from another tab, or with the Back button.
  const recheck = async (): Promise<void> => {
    if (await checkStillCurrent(edit)) showsEdited.value = readRememberedEdit()?.showsEdited ?? false;
    else close();
  };
  document.addEventListener('visibilitychange', () => document.hidden || void recheck());
  (await pageWork()).listen((message) => {
    const hasChanged = message.type === 'revision' && message.revision.cell === edit.key;
    if (!hasChanged || isClosed.peek() || savedTextOf(message.revision) === edit.savedText) return;
    rememberEdit(undefined);
    close();
  });
}

/** Whether the tab still remembers this edit. Forgets the edit if its card has changed since, in any tab. */
async function checkStillCurrent({ key, code, savedText }: RememberedEdit): Promise<boolean> {
  if (readRememberedEdit()?.code !== code) return false;
  const work = await pageWork();
  const isCurrent =
    work.saveError !== undefined || savedTextOf((await work.history(key)).at(-1)) === savedText;
  if (!isCurrent) rememberEdit(undefined);
  return isCurrent;
}
