/** Remembers this tab's most recent edit that affects other steps, so that their pages can mention and draw it. */

import type { PictureFocus } from '../../../explain/change/later-steps/difference.ts';
import type { Program } from '../../../runtime/protocol.ts';
import { readJson, storedItem, writeOrRemove } from '../../base/dom/browser-storage.ts';

/** The key in sessionStorage. The inline script of components/step/EarlierEdit.astro reads it, too. */
export const REMEMBERED_EDIT_KEY = 'one-pod.edit';
const editItem = storedItem('sessionStorage', REMEMBERED_EDIT_KEY);

export interface RememberedStep extends PictureFocus {
  /** The words after "With your change in step 7,". */
  readonly effect: string;
}

/** A step's number, and the address of its page. */
export interface StepLink {
  readonly step: number;
  readonly url: string;
}

export interface RememberedEdit {
  /** The edited step's number, and the address and key of its card. */
  readonly step: number;
  readonly url: string;
  readonly key: string;
  /** The card's code in the edited run. */
  readonly code: string;
  /** The card's saved draft at the time. It differs from `code` if the reader ran a shared link's code. */
  readonly savedText: string | undefined;
  /** The program from `withContinuation`, and the key of the Pod that it follows. */
  readonly program: Program;
  readonly pod: string;
  /** The affected steps, by number. */
  readonly steps: Readonly<Record<number, RememberedStep>>;
  /** The step in which the Pod fails, if it does. */
  readonly failsAt?: StepLink | undefined;
  /** Whether the affected steps and all later ones draw the edited run, instead of the original. */
  readonly showsEdited: boolean;
}

export const readRememberedEdit = (): RememberedEdit | undefined => readJson(editItem);

/** Replaces the remembered edit. Pass undefined to forget it. */
export const rememberEdit = (edit: RememberedEdit | undefined): void =>
  writeOrRemove(editItem, edit && JSON.stringify(edit));
