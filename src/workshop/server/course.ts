/**
 * Combines the book's contents with the instructor's mysteries, to build responses and to validate requests.
 */

import type { TaskVerdict } from '../../explain/exercise/task-verdict.ts';
import { progressKey } from '../../explain/mystery-keys.ts';
import type { ClassContents, ClassPlan } from '../protocol/contents.ts';
import type { ContentChoice, Lesson } from '../protocol/lesson.ts';
import type { ClassCard, Handout } from '../protocol/shared-code.ts';
import { type ClassTask, indexTasks } from '../protocol/tasks.ts';
import { type InstructorMystery, isMysteryId, type MysteryFolder } from './mystery-folder.ts';

export type MysterySource = Pick<MysteryFolder, 'all' | 'problems'> &
  Partial<Pick<MysteryFolder, 'brokenIds'>>;

const VERDICT_CHARS_MAX = 300;

export class Course {
  readonly #book: ClassContents;
  readonly #folder: MysterySource;

  constructor(book: ClassContents, folder: MysterySource) {
    this.#book = book;
    this.#folder = folder;
  }

  lesson(choice: ContentChoice, handouts: readonly Handout[]): Lesson {
    return {
      ...choice,
      mysteries: this.#visibleMysteries(choice).map(({ id, title, version }) => ({ id, title, version })),
      handouts: handouts.flatMap((handout) => {
        const card = this.card(handout.cell);
        return card ? [{ ...handout, ...card }] : [];
      }),
    };
  }

  /** Returns the YAML of one of the instructor's mysteries, or undefined if it's missing or hidden. */
  mysteryText(id: string, choice: ContentChoice): string | undefined {
    return this.#visibleMysteries(choice).find((mystery) => mystery.id === id)?.text;
  }

  plan(choice: ContentChoice): ClassPlan {
    const own = this.#folder.all.map(({ id, title, difficulty }) => ({ id, title, difficulty }));
    return { ...this.#book, choice, own, problems: this.#folder.problems };
  }

  tasks(): Map<string, ClassTask> {
    return indexTasks(this.#book, this.#folder.all);
  }

  card(cell: unknown): ClassCard | undefined {
    return this.#book.cards.find((card) => card.cell === cell);
  }

  /**
   * Reads the task and verdict from a submission's body. The task defaults to the card's, and the verdict is
   * cut to one short line.
   */
  parseVerdict({ cell, task, verdict }: Readonly<Record<string, unknown>>): TaskVerdict {
    const line = typeof verdict === 'string' ? verdict.replace(/[\s\p{Cc}]+/gu, ' ').trim() : '';
    return {
      task: this.filterKnownTasks([task])[0] ?? this.card(cell)?.task ?? '',
      verdict: [...line].slice(0, VERDICT_CHARS_MAX).join(''),
    };
  }

  /**
   * Filters `cells` to the keys of known tasks. Mysteries with invalid files count too, so that the
   * instructor's typo doesn't lose anyone's result.
   */
  filterKnownTasks(cells: readonly unknown[]): string[] {
    const broken = (this.#folder.brokenIds ?? []).map(progressKey);
    return [...new Set([...this.tasks().keys(), ...broken])].filter((cell) => cells.includes(cell));
  }

  /** The IDs of the mysteries among these cells that the class has no file for. */
  missingMysteries(cells: readonly unknown[]): string[] {
    const known = this.filterKnownTasks(cells);
    const ids = [...new Set(cells)].flatMap((cell) =>
      typeof cell === 'string' && !known.includes(cell) ? (/^mysteries\/(.*)$/.exec(cell)?.[1] ?? []) : [],
    );
    return ids.filter(isMysteryId);
  }

  /**
   * Parses a request body as a choice of hidden content, or returns undefined. Accepts unknown mystery IDs,
   * so that a mystery stays hidden while its file is invalid or missing.
   */
  parseChoice({
    hiddenSteps,
    hiddenMysteries,
  }: Readonly<Record<string, unknown>>): ContentChoice | undefined {
    if (!Array.isArray(hiddenSteps) || !Array.isArray(hiddenMysteries)) return undefined;
    if (!hiddenMysteries.every((id) => typeof id === 'string')) return undefined;
    return {
      hiddenSteps: this.#book.steps.map(({ number }) => number).filter((step) => hiddenSteps.includes(step)),
      hiddenMysteries: [...new Set(hiddenMysteries)].sort(),
    };
  }

  #visibleMysteries({ hiddenMysteries }: ContentChoice): InstructorMystery[] {
    return this.#folder.all.filter(({ id }) => !hiddenMysteries.includes(id));
  }
}
