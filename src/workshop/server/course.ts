/**
 * Combines the book's contents with the instructor's mysteries, to build responses and to validate requests.
 */

import { progressKey } from '../../explain/mystery-keys.ts';
import type { CatalogTask } from '../agenda/catalog.ts';
import type { ClassContents, ClassPlan, CustomVote } from '../protocol/contents.ts';
import type { ContentChoice, Lesson } from '../protocol/lesson.ts';
import { type ClassCard, cardOfCode, type Handout } from '../protocol/shared-code.ts';
import { indexTasks } from '../protocol/tasks.ts';
import { type InstructorMystery, isMysteryId, type MysteryFolder } from './mystery-folder.ts';

export type MysterySource = Pick<MysteryFolder, 'all' | 'problems'> &
  Partial<Pick<MysteryFolder, 'brokenIds'>>;

export class Course {
  readonly #book: ClassContents;
  readonly #folder: MysterySource;

  constructor(book: ClassContents, folder: MysterySource) {
    this.#book = book;
    this.#folder = folder;
  }

  lesson(choice: ContentChoice, handouts: readonly Handout[], tasks: readonly CatalogTask[] = []): Lesson {
    return {
      ...choice,
      mysteries: this.visibleMysteries(choice).map(({ id, title, version }) => ({ id, title, version })),
      handouts: handouts.flatMap((handout) => {
        const card = cardOfCode(this.#book.cards, handout.cell);
        const task = tasks.find(({ id }) => id === handout.answer);
        // A participant may get the same answer twice: alone, and with the room.
        const isRepeated = task && handouts.some(({ id, answer }) => answer === task.id && id > handout.id);
        if (isRepeated) return [];
        return { ...handout, ...card, ...(task && { title: `The answer to “${task.title}”` }) };
      }),
    };
  }

  /** Returns the YAML of one of the instructor's mysteries, or undefined if it's missing or hidden. */
  mysteryText(id: string, choice: ContentChoice): string | undefined {
    return this.visibleMysteries(choice).find((mystery) => mystery.id === id)?.text;
  }

  plan(
    choice: ContentChoice,
    customVotes: readonly CustomVote[],
    assigned: ClassPlan['assigned'],
  ): ClassPlan {
    const own = this.#folder.all.map(({ id, title, difficulty, task }) => ({ id, title, difficulty, task }));
    return { ...this.#book, choice, own, customVotes, assigned, problems: this.#folder.problems };
  }

  card(cell: string): ClassCard | undefined {
    return this.#book.cards.find((card) => card.cell === cell);
  }

  /** Returns the key of the task that a submission is for. An unknown task falls back to the card's default. */
  resolveTask(cell: string, task: string): string {
    return this.filterKnownTasks([task])[0] ?? this.card(cell)?.task ?? '';
  }

  /**
   * Filters `cells` to the keys of known tasks. Mysteries with invalid files count too, so that the
   * instructor's typo doesn't lose anyone's result.
   */
  filterKnownTasks(cells: readonly string[]): string[] {
    const broken = (this.#folder.brokenIds ?? []).map(progressKey);
    const tasks = indexTasks(this.#book, this.#folder.all);
    return [...new Set([...tasks.keys(), ...broken])].filter((cell) => cells.includes(cell));
  }

  /** The IDs of the mysteries among these cells that the class has no file for. */
  missingMysteries(cells: readonly string[]): string[] {
    const known = this.filterKnownTasks(cells);
    const ids = [...new Set(cells)].flatMap((cell) =>
      known.includes(cell) ? [] : (/^mysteries\/(.*)$/.exec(cell)?.[1] ?? []),
    );
    return ids.filter(isMysteryId);
  }

  /**
   * Sorts a choice of hidden content, and drops unknown steps. Keeps unknown mystery IDs, so that a mystery
   * stays hidden while its file is invalid or missing.
   */
  normalizeChoice({ hiddenSteps, hiddenMysteries }: ContentChoice): ContentChoice {
    return {
      hiddenSteps: this.#book.steps.map(({ number }) => number).filter((step) => hiddenSteps.includes(step)),
      hiddenMysteries: [...new Set(hiddenMysteries)].sort(),
    };
  }

  visibleMysteries({ hiddenMysteries }: ContentChoice): InstructorMystery[] {
    return this.#folder.all.filter(({ id }) => !hiddenMysteries.includes(id));
  }
}
