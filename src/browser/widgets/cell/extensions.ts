/** The one way for a page to adapt a card: `cell.extensions.add({ … })`. */
import { type ReadonlySignal, signal } from '@preact/signals';
import type { VNode } from 'preact';
import type { Output } from '../../../runtime/protocol.ts';
import type { RunRequest } from '../../state/run/run.ts';
import type { PageWork } from '../../state/saved-work/page-work.ts';
import type { Problem } from '../editor/editor.ts';
import type { CardControls } from './card-controls.ts';
import type { Colors } from './code-lines.tsx';
import type { Action } from './notices.tsx';

export interface Extension {
  /** Arranges the card's parts (card.tsx) in another way. Add this before `<one-pod-cell>` is defined. */
  readonly view?: (colors: Colors) => VNode;
  /** The buttons of a class, such as "Show the instructor". */
  readonly classButtons?: VNode;
  /** A few words below a tab's name. */
  readonly noteOn?: (tab: string) => string;
  /** The files that get no tab for now. */
  readonly foldedFiles?: () => readonly string[];
  /** Comes first in Tools. */
  readonly tool?: VNode;
  /** Replaces the Reset button. */
  readonly resetAction?: () => Action | undefined;
  /** The errors to mark in the open file, instead of those in the card's result. */
  readonly errors?: () => readonly Problem[];
  /** For a card that draws no result: the program's output, which is then shown with the opened call. */
  readonly outputs?: ReadonlySignal<readonly Output[]>;

  /** The picture's controls, which edit the card's text. */
  readonly controls?: CardControls;
  /** Changes another file along with what the reader types or pastes. */
  readonly amendEdit?: (text: string) => string;
  /** Handlers for pasted text and dropped files. If one returns true, the card ignores that input. */
  readonly takeText?: (text: string) => boolean;
  readonly takeFiles?: (files: readonly File[]) => Promise<boolean>;
  /** By default, a dropped file runs at once, as pasted code does. */
  readonly dropsWaitForRun?: boolean;
  /** Reads more saved work once the card's draft is open. Links and handouts wait for this. */
  readonly readWork?: (work: PageWork) => Promise<void>;

  /** Adds to what runs. */
  readonly amendRun?: (request: RunRequest) => Promise<RunRequest>;
  /** How long after the last key the program runs. */
  readonly pauseMs?: number;
  /** How long that run waits for the previous run to end, before it stops that run. */
  readonly patienceMs?: number;
  /** For a card with several tasks: how its text did on the one that was checked last. */
  readonly lastVerdict?: () => Promise<{ readonly task: string; readonly verdict: string } | undefined>;
}

export class Extensions {
  readonly #merged = signal<Extension>({});

  /** Throws if an earlier extension has one of the same hooks, because a card only uses one of each. */
  add(extension: Extension): void {
    const taken = Object.keys(extension).find((hook) => hook in this.#merged.peek());
    if (taken) throw new Error(`This card already has an extension with ${taken}. Change that one instead.`);
    this.#merged.value = { ...this.#merged.peek(), ...extension };
  }

  /** A view that calls this is drawn again when an extension is added. */
  get<Name extends keyof Extension>(name: Name): Extension[Name] {
    return this.#merged.value[name];
  }
}
