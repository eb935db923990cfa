/** Remembers this tab's most recent edit that affects other steps, so that their pages can mention and draw it. */

import type { PictureFocus } from '../../../explain/change/later-steps/difference.ts';
import type { Program } from '../../../runtime/protocol.ts';

/** The key in sessionStorage. The inline script of components/step/EarlierEdit.astro reads it, too. */
export const REMEMBERED_EDIT_KEY = 'one-pod.edit';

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

export function readRememberedEdit(): RememberedEdit | undefined {
  try {
    return JSON.parse(sessionStorage.getItem(REMEMBERED_EDIT_KEY) ?? 'null') ?? undefined;
  } catch {
    return undefined;
  }
}

/** Replaces the remembered edit. Pass undefined to forget it. */
export function rememberEdit(edit: RememberedEdit | undefined): void {
  try {
    // Remove the old edit first, so that it doesn't stay if there's no room for the new one.
    sessionStorage.removeItem(REMEMBERED_EDIT_KEY);
    if (edit) sessionStorage.setItem(REMEMBERED_EDIT_KEY, JSON.stringify(edit));
  } catch {
    // Without storage, the later steps only show the original run.
  }
}
