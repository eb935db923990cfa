/**
 * The one model of a chapter's page. A pure reducer takes what the reader did and which runs have finished, and
 * decides which run, moment and task the page shows, and where commands go.
 */
import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import type { TestRun } from '../../../explain/chapters/tasks.ts';
import { keepsUsedPart, type ScrollSinceUse } from '../../pictures/close-ups/used-part.ts';
import { chooseCardRun, chooseRun, chooseTaskVerdict, keepWhilePending } from './choose-run.ts';
import {
  type BookChapter,
  commandTargetOf,
  type FinishedRuns,
  type PageInputs,
  type PageState,
  type Picked,
  type Section,
  sectionOf,
} from './page-state.ts';
import type { PicturedRun } from './pictured-run.ts';

export type PageAction =
  | ({ readonly type: 'scrolled'; readonly to: Section } & ScrollSinceUse)
  /** The reader worked in the card, or pressed a button in the text. */
  | { readonly type: 'used'; readonly section: Section }
  | { readonly type: 'projected'; readonly isProjected: boolean }
  | { readonly type: 'edited'; readonly isTyped: boolean }
  /** The reader changed the card's commands, which the draft holds, or asked to see their result again. */
  | { readonly type: 'typed' | 'repeated' }
  | { readonly type: 'typed in the experiment'; readonly commands: readonly string[] }
  | { readonly type: 'moved the slider'; readonly position: number }
  /** The reader pressed the button for that, or followed a link into the text, such as an agenda's row. */
  | { readonly type: 'left the experiment' }
  | { readonly type: 'opened a task'; readonly id: string }
  | { readonly type: 'chose a test'; readonly testRun: TestRun | undefined }
  | { readonly type: 'uncovered the guess' }
  | { readonly type: 'chose a side'; readonly showsEdited: boolean }
  | { readonly type: 'picked'; readonly picked: Picked }
  | { readonly type: 'finished'; readonly runs: FinishedRuns };

export function createPageState(book: BookChapter): PageState {
  return derive({
    book,
    reading: book.sections[0] as Section,
    used: undefined,
    isProjected: false,
    showsEdited: true,
    isGuessed: false,
    followsCommand: false,
    firstNewCommand: 0,
    lastChange: undefined,
    taskId: undefined,
    experiment: { position: 0, typed: [], isInUse: false },
    picked: {},
    runs: { card: { own: { kind: 'card', log: book.log, files: book.files, edited: [] } } },
  });
}

export function reduce(state: PageState, action: PageAction): PageState {
  const shownTest = KEEP_TEST.includes(action.type) ? state.shownTest : undefined;
  let next = { ...state, shownTest, ...applyAction(state, action) };
  const section = sectionOf(next);
  if (section !== sectionOf(state)) {
    const isAboveCard = section.kind === 'opening' || section.kind === 'passage';
    // A task keeps its experiment, because it's easy to scroll too far on the way to a file's first lines.
    const leaves = isAboveCard && !isInExperiment(next.book, next.taskId);
    next = { ...next, ...(leaves && leaveExperiment(next)), showsEdited: true, shownTest: undefined };
  } else if (RUN_INPUTS.every((key) => next[key] === state[key])) return next;
  return derive(next, state);
}

/** What the pictured run depends on, besides the section. Most scrolling and most keys change none of it. */
const RUN_INPUTS = [
  'showsEdited',
  'isGuessed',
  'followsCommand',
  'firstNewCommand',
  'taskId',
  'experiment',
  'shownTest',
  'runs',
] as const;
/** The actions that leave a test in the picture. */
const KEEP_TEST: readonly PageAction['type'][] = ['scrolled', 'used', 'picked', 'finished'];

function applyAction(state: PageState, action: PageAction): Partial<PageInputs> {
  const { book, experiment, runs, shown } = state;
  const atCard = { section: book.sections.find(({ hasEditor }) => hasEditor) as Section };
  const addCommands = ({ log }: PicturedRun): Partial<PageInputs> => ({
    lastChange: { type: 'commands', countBefore: log.commands.length },
  });
  switch (action.type) {
    case 'scrolled':
      if (state.isProjected) return {};
      return { reading: action.to, used: keepsUsedPart(action) ? state.used : undefined };
    case 'used':
      return { used: { section: action.section }, ...(action.section.hasEditor && { showsEdited: true }) };
    case 'projected':
      return action.isProjected
        ? { ...leaveExperiment(state), isProjected: true, used: atCard }
        : { isProjected: false };
    case 'edited':
      return { followsCommand: false, picked: {}, lastChange: { type: 'edit', isTyped: action.isTyped } };
    case 'typed':
    case 'repeated':
      return {
        ...leaveExperiment(state),
        ...(action.type === 'typed' && addCommands(runs.card.own)),
        used: atCard,
        showsEdited: true,
        followsCommand: true,
        firstNewCommand: Math.min(
          action.type === 'typed' ? runs.card.own.log.commands.length : 0,
          state.followsCommand ? state.firstNewCommand : Infinity,
        ),
        picked: {},
      };
    case 'typed in the experiment':
      return { ...addCommands(shown), experiment: { ...experiment, typed: action.commands, isInUse: true } };
    case 'moved the slider':
      return { experiment: { ...experiment, position: action.position, isInUse: true } };
    case 'left the experiment':
      return leaveExperiment(state);
    case 'opened a task': {
      const { position = experiment.position } = book.chapter.experiment?.task ?? {};
      return {
        taskId: action.id,
        used: atCard,
        showsEdited: true,
        experiment: isInExperiment(book, action.id)
          ? { ...experiment, position, isInUse: true }
          : { ...experiment, isInUse: false },
      };
    }
    case 'chose a test':
      return { shownTest: action.testRun };
    case 'uncovered the guess':
      return { isGuessed: true };
    case 'chose a side':
      return { showsEdited: action.showsEdited };
    case 'picked':
      return { picked: { ...state.picked, ...action.picked } };
    case 'finished':
      return { runs: action.runs };
  }
}

/** Whether a task is set at one position of the chapter's experiment, as rush hour's is. */
const isInExperiment = ({ chapter: { experiment } }: BookChapter, taskId: string | undefined): boolean =>
  experiment?.task.position !== undefined && experiment.task.id === taskId;

function leaveExperiment({ book, experiment, taskId }: PageInputs): Partial<PageInputs> {
  if (!experiment.isInUse) return {};
  return {
    experiment: { ...experiment, isInUse: false },
    taskId: isInExperiment(book, taskId) ? undefined : taskId,
  };
}

const hasSameCard = (a: PageInputs, b: PageInputs): boolean =>
  a.runs.card === b.runs.card &&
  a.runs.draft === b.runs.draft &&
  a.runs.failure === b.runs.failure &&
  a.showsEdited === b.showsEdited &&
  a.followsCommand === b.followsCommand &&
  a.firstNewCommand === b.firstNewCommand;

function derive(inputs: PageInputs, previous?: PageState): PageState {
  // Keep the same object if only other runs have changed, so that the picture and the log aren't drawn again.
  const atCard =
    previous && hasSameCard(inputs, previous) ? previous.atCard : chooseCardRun(inputs, previous?.atCard);
  const shown = keepWhilePending(chooseRun(inputs, atCard), inputs, previous?.shown);
  // An edit that leaves all rows as they were mustn't restart the picture.
  const rows = shown.log.commands.map((command) => command.rows.map(({ words }) => words));
  const sceneKey = JSON.stringify([shown.kind, shown.isStarting, shown.range, shown.cause, rows]);
  return {
    ...inputs,
    atCard,
    shown,
    sceneKey,
    verdict: chooseTaskVerdict(inputs, previous?.verdict),
    picked: sceneKey === previous?.sceneKey ? inputs.picked : {},
  };
}

/** Holds a page's state in a signal. */
export class PageModel {
  readonly book: BookChapter;
  readonly state: ReadonlySignal<PageState>;
  readonly shown: ReadonlySignal<PicturedRun> = this.select(({ shown }) => shown);
  readonly section: ReadonlySignal<Section> = this.select(sectionOf);
  readonly commandTarget: ReadonlySignal<'card' | 'experiment'> = this.select(commandTargetOf);
  readonly #state: Signal<PageState>;

  constructor(book: BookChapter) {
    this.book = book;
    this.state = this.#state = signal(createPageState(book));
  }

  /** Returns a signal that only changes when this part of the state does. */
  select<Part>(read: (state: PageState) => Part): ReadonlySignal<Part> {
    return computed(() => read(this.state.value));
  }

  dispatch(action: PageAction): void {
    this.#state.value = reduce(this.#state.peek(), action);
  }
}
