/**
 * Describes how a kind of card differs from a plain program's. A card gets its kind when it's made, and keeps it.
 * What a card looks like isn't described here: its page arranges the parts from card.tsx.
 */

import type { ReadonlySignal } from '@preact/signals';
import type { ChapterFile } from '../../../explain/chapters/chapters.ts';
import type { Program } from '../../../runtime/protocol.ts';
import type { RunRequest } from '../../state/run/run.ts';
import type { PageWork } from '../../state/saved-work/page-work.ts';
import type { Definition, EditorProblem } from '../editor/editor.ts';
import type { CellSource } from './source.ts';
import type { Tabs } from './tabs.ts';

export interface CardKind {
  /** Whether the page's picture draws the card's runs, and has controls that edit its code. */
  readonly isPictured?: boolean;
  /** Whether the program runs on the compact control plane, whose files have no tabs, and prints its log. */
  readonly isCompact?: boolean;
  /** Whether the card only holds a manifest, which a part of the book plays in the sandbox, with a fixed seed. */
  readonly isManifestOnly?: boolean;
  /** Whether a run may use the WebContainer that the page starts in the background. */
  readonly prefersContainer?: boolean;
  /**
   * By default, the card compares an edit with the book's program. A page can do that in its own way. With
   * `'none'`, no run counts as an edit, because a comparison could give a repair away.
   */
  readonly comparison?: 'by the page' | 'none';
  /** The timing of automatic runs. By default, it depends on how long the last run took. */
  readonly reruns?: Partial<RerunTiming>;
  /** Transforms the request before each run. */
  readonly amendRun?: (request: RunRequest) => Promise<RunRequest>;
  /** Returns the errors to mark in the open file, instead of those in the card's result. */
  readonly findErrors?: () => readonly EditorProblem[];
  /** Returns the file from an earlier chapter that breaks this one, which a class's handout then repairs. */
  readonly findBrokenFile?: () => ChapterFile | undefined;

  /** What Reset restores instead of the book's text, and whether it only changes the open tab. */
  readonly reset?: { readonly isOfTab?: boolean; readonly findText: (card: CardFiles) => string | undefined };
  /** Loads more saved work once the draft is open. Code from a link or a handout is only applied afterward. */
  readonly readWork?: (work: PageWork) => Promise<void>;
  /** Handle pasted text and dropped files. If one returns true, the card ignores that input. */
  readonly takeText?: (text: string) => boolean;
  readonly takeFiles?: (files: readonly File[]) => Promise<boolean>;
  /** Whether a dropped file waits for Run. By default, it runs at once, as pasted code does. */
  readonly dropsWaitForRun?: boolean;
  /** Downloads the program in another layout, or only the `'file'` that the reader edits. */
  readonly download?: 'file' | ((program: Program) => Promise<void>);

  /** Shows the target of Go to Definition, if it's in another file. */
  readonly openDefinition?: (definition: Definition) => void;
  /** Whether the code is in a box that scrolls, which the keyboard then has to reach. */
  readonly scrollsCode?: boolean;
  /** The selector of the picture that a call's panel covers. The panel then only opens when the reader asks. */
  readonly callCovers?: string;
}

interface CardFiles {
  readonly source: CellSource;
  readonly text: ReadonlySignal<string>;
  readonly tabs: Tabs;
}

interface RerunTiming {
  /** The debounce delay between the last keystroke and the automatic run. */
  readonly pauseMs: number;
  /** How long an automatic run waits for the previous run to finish before aborting it. */
  readonly graceMs: number;
}

/**
 * For a program that ends before the next keystroke. A new run waits for the previous one, because stopping that
 * run costs a worker restart. So runs never overlap, and the pause only has to outlast the key's own event.
 */
export const QUICK_RERUNS: RerunTiming = { pauseMs: 1, graceMs: 600 };

/** How long the reader has to stop typing before an error is shown. */
export const TYPING_PAUSE_MS = 1_500;
