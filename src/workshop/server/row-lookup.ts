/** Looks up an agenda row's step, question or task, in the book's catalog and the instructor's mysteries. */

import {
  type Catalog,
  type CatalogQuestion,
  type CatalogTask,
  CONTEST_TASK_ID,
  type TaskHint,
} from '../agenda/catalog.ts';
import { isCustom, toCatalogQuestion } from '../agenda/questions.ts';
import {
  type AskedQuestion,
  type RoomMoment,
  type RowLink,
  type Seat,
  withoutCustomText,
} from '../protocol/room.ts';
import type { MysterySource } from './course.ts';

export type RowCatalog = Pick<Catalog, 'chapters' | 'steps' | 'questions' | 'tasks' | 'publicAddress'>;

export class RowLookup {
  readonly #catalog: RowCatalog;
  readonly #folder: MysterySource;

  constructor(catalog: RowCatalog | undefined, folder: MysterySource) {
    this.#catalog = catalog ?? { steps: [], questions: [], tasks: [] };
    this.#folder = folder;
  }

  /** Whether the class has the step, task or question that a moment names. */
  has(moment: RoomMoment): boolean {
    return !('id' in moment) || (this.linkOf(moment) ?? this.questionOf(moment)) !== undefined;
  }

  questionOf(moment: RoomMoment): CatalogQuestion | undefined {
    if (moment.kind !== 'question') return undefined;
    if (isCustom(moment)) return moment.custom && toCatalogQuestion(moment.id, moment.custom);
    return this.#catalog.questions.find(({ id }) => id === moment.id);
  }

  linkOf(moment: RoomMoment): RowLink | undefined {
    switch (moment.kind) {
      case 'pause':
        return moment.path === undefined ? undefined : { title: 'The page on the slide', path: moment.path };
      case 'story':
        return { title: 'The story', path: '' };
      case 'step': {
        const { chapters = [], steps } = this.#catalog;
        const step = [...chapters, ...steps].find(({ id }) => id === moment.id);
        return step && { title: step.title, path: step.path };
      }
      case 'task':
        return this.#findTaskLink(moment.id);
      case 'finale':
        return this.#findTaskLink(CONTEST_TASK_ID);
      default:
        return undefined;
    }
  }

  /** Builds the part of a `Seat` that's the same for all participants. */
  buildSharedSeat(moment: RoomMoment): Seat {
    const question = this.questionOf(moment);
    return {
      moment: withoutCustomText(moment),
      link: this.linkOf(moment),
      hints: this.#revealedHintsOf(moment),
      question: question && toAskedQuestion(question, 'isOpen' in moment && moment.isOpen),
      publicAddress: moment.kind === 'end' ? this.#catalog.publicAddress : undefined,
    };
  }

  #revealedHintsOf(moment: RoomMoment): TaskHint[] | undefined {
    if (!('hintsShown' in moment) || !moment.hintsShown) return undefined;
    const id = moment.kind === 'finale' ? CONTEST_TASK_ID : moment.id;
    return this.#findTask(id)?.hints.slice(0, moment.hintsShown);
  }

  #findTask(id: string): CatalogTask | undefined {
    return [...this.#catalog.tasks, ...this.#folder.all.map(({ task }) => task)].find(
      (task) => task.id === id,
    );
  }

  #findTaskLink(id: string): RowLink | undefined {
    const task = this.#findTask(id);
    if (!task) return undefined;
    const { title, path, key, cell } = task;
    return { title, path, ...(key && { key }), ...(cell && { cell }) };
  }
}

function toAskedQuestion(
  { key, title, code, commands, choices, proof }: CatalogQuestion,
  isOpen: boolean,
): AskedQuestion {
  const answer = {
    right: choices.findIndex(({ isRight }) => isRight),
    reasons: choices.map(({ because }) => because),
    proof,
  };
  return {
    key,
    title,
    code,
    commands,
    choices: choices.map(({ says }) => says),
    ...(!isOpen && answer.right >= 0 && { answer }),
  };
}
