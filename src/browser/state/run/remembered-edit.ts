/** Remembers this tab's most recent edit that affects other steps, so that their pages can draw it. */

import type { PictureFocus } from '../../../explain/change/later-steps/difference.ts';
import type { Program } from '../../../runtime/protocol.ts';
import { readJson, storedItem, writeOrRemove } from '../../base/dom/browser-storage.ts';

const editItem = storedItem('sessionStorage', 'one-pod.edit');

/** The last step that draws the Pod's way to Running. */
const LAST_STEP = 23;
/** This step needs three etcd members, so it only draws an edit that changes its result. */
const ETCD_STEP = 10;

/** A step's number, and the address of its page. */
export interface StepLink {
  readonly step: number;
  readonly url: string;
}

export interface RememberedEdit {
  /** The edited step's number, and the key of its card. */
  readonly step: number;
  readonly key: string;
  /** The card's code in the edited run. */
  readonly code: string;
  /** The card's saved draft at the time. It differs from `code` if the reader ran a shared link's code. */
  readonly savedText: string | undefined;
  /** The program from `withContinuation`, and the key of the Pod that it follows. */
  readonly program: Program;
  readonly pod: string;
  /** The affected steps, by number. */
  readonly steps: Readonly<Record<number, PictureFocus>>;
  /** The step in which the Pod fails, if it does. */
  readonly failsAt?: StepLink | undefined;
  /** Whether the affected steps and all later ones draw the edited run, instead of the original. */
  readonly showsEdited: boolean;
}

export const readRememberedEdit = (): RememberedEdit | undefined => readJson(editItem);

/** Returns the remembered edit if it affects this step, or if the reader has chosen to follow it from before. */
export function findEditToOffer(step: number): RememberedEdit | undefined {
  const edit = readRememberedEdit();
  const isFollowed = edit?.showsEdited && edit.step < step && step <= LAST_STEP && step !== ETCD_STEP;
  return edit && (step in edit.steps || isFollowed) ? edit : undefined;
}

/** Replaces the remembered edit. Pass undefined to forget it. */
export const rememberEdit = (edit: RememberedEdit | undefined): void =>
  writeOrRemove(editItem, edit && JSON.stringify(edit));
