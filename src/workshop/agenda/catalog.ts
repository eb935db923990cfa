/**
 * Everything in the book that an agenda can name. The build writes it into `class/catalog.json`.
 * In all of its texts, backticks mark code, and an empty line ends a paragraph.
 */
import type { ChapterFile } from '../../explain/chapters/chapters.ts';
import type { ChangeFate, Experiment } from '../../explain/chapters/definitions/definition.ts';
import type { Places } from '../../explain/chapters/places.ts';
import type { MysteryVariant } from '../../extras/mysteries/core/variant.ts';

export interface Catalog {
  /** The scenes of the title page's story, in playback order. */
  readonly scenes: readonly CatalogScene[];
  readonly chapters?: readonly CatalogChapter[];
  readonly experiments?: readonly CatalogExperiment[];
  readonly steps: readonly CatalogStep[];
  readonly questions: readonly CatalogQuestion[];
  readonly tasks: readonly CatalogTask[];
  /** The built-in agendas. The first is the default. */
  readonly agendas: readonly BookAgenda[];
  /** The URL where the book is published, if it's known at build time. */
  readonly publicAddress?: string;
}

export interface BookAgenda {
  /** The agenda's ID, which is also its anchor on the page `/workshop/`. */
  readonly id: string;
  readonly title: string;
  /** The agenda's YAML source. */
  readonly text: string;
}

export interface CatalogScene {
  readonly id: string;
  readonly title: string;
  /** The one sentence on the scene's slide. */
  readonly sentence: string;
  /** The scene's whole text, for the instructor. */
  readonly notes: string;
}

/** One of the five chapters that build a cluster. */
export interface CatalogChapter {
  /** The chapter's ID, such as `chapter-3`. Its guess and its warm-up have the same ID. */
  readonly id: string;
  readonly number: number;
  readonly title: string;
  readonly path: string;
  readonly file: ChapterFile;
  /** The cluster without the chapter's file, and then each passage. */
  readonly passages: readonly CatalogPassage[];
  readonly guess: CatalogQuestion;
  /** The file's functions, each of which is a slide with live code. */
  readonly functions: readonly CatalogFunction[];
}

export interface CatalogFunction {
  readonly name: string;
  /** The book's version, for the presenter's preview. */
  readonly code: string;
}

export interface CatalogPassage extends CatalogStop {
  /** What the slide shows: the lines that the passage quotes, or else its first paragraph. */
  readonly text: string;
  /** The function that has the quoted lines. Undefined if the passage quotes none. */
  readonly functionName?: string | undefined;
}

/** A chapter's experiment, run on the book's files with the chapter's warm-up. */
export interface CatalogExperiment extends Pick<Experiment, 'title' | 'label' | 'max' | 'changes'> {
  /** The experiment's ID, such as `experiment/chapter-3`. */
  readonly id: string;
  readonly path: string;
  readonly question: string;
  readonly notes: string;
  /** The result for each position of the slider. */
  readonly results: readonly {
    readonly caption: string;
    readonly places: Places;
    readonly fates?: readonly ChangeFate[] | undefined;
  }[];
}

export interface CatalogStep {
  /** The step's ID, such as `score`. */
  readonly id: string;
  readonly number: number;
  /** The step's title, such as "Who are you?" */
  readonly title: string;
  /** The path of the step's page, such as `3-handoff/score/`. */
  readonly path: string;
  readonly stops: readonly CatalogStop[];
  readonly whatIfs: readonly CatalogWhatIf[];
}

/** A point where the animation in a step's picture pauses. */
export interface CatalogStop {
  readonly id: string;
  readonly name: string;
  /** The step's paragraphs about this stop, or else the stop's caption. */
  readonly notes: string;
}

export interface CatalogWhatIf {
  readonly id: string;
  /** The question that the experiment answers, such as "What if a plugin prefers node-3?" */
  readonly question: string;
  /** The paragraph in which the step describes the experiment, and asks for a guess. */
  readonly setup?: string;
  /** The label of the button that runs the experiment. */
  readonly button: string;
  /** The step's answer, as one paragraph, for the presenter's notes. */
  readonly answer?: string;
}

export interface CatalogQuestion {
  /** The question's ID, such as `created`. */
  readonly id: string;
  /** The key under which a reader's answer is saved, such as `questions/2-gate/created`. */
  readonly key: string;
  readonly title: string;
  /** The path of the question's page. Undefined for a question that an agenda defines. */
  readonly path?: string;
  /** Code to show below the title. Only a question that an agenda defines can have it. */
  readonly code?: string | undefined;
  readonly commands: readonly PrintedCommand[];
  readonly choices: readonly CatalogChoice[];
  /** The commands that prove the right choice. */
  readonly proof: readonly PrintedCommand[];
  /** More speaker notes for the slide with the answer. */
  readonly notes?: string | undefined;
}

export interface PrintedCommand {
  readonly command: string;
  readonly output: string;
}

export interface CatalogChoice {
  readonly says: string;
  readonly because: string;
  readonly isRight: boolean;
}

export interface CatalogTask {
  /**
   * The task's ID, such as `workbench/mutate`, `goals/score/1`, `small/update`, `mysteries/stuck-pending` or
   * `contest`.
   */
  readonly id: string;
  /** The key under which a reader's result is saved. Undefined if the task has no automatic check. */
  readonly key?: string;
  /** A short title, such as "Write a webhook". */
  readonly title: string;
  /** The instructions for participants. */
  readonly text: string;
  /** Commands that show the symptom that `text` describes. */
  readonly commands?: readonly string[];
  /** A command that shows what's wrong, with its output. */
  readonly symptom?: string | undefined;
  /** The variant of a mystery that the class plays. Its slide runs it, to get the symptom. */
  readonly mystery?: MysteryVariant;
  /** The path of the task's page, which may include a URL fragment. */
  readonly path: string;
  /** The key of the class's card to edit, such as `workbench/mutate.ts`. Undefined for a mystery. */
  readonly cell?: string;
  /** In a chapter, the function that the book's answer changes. */
  readonly functionName?: string | undefined;
  readonly hints: readonly TaskHint[];
  /** The files of the book's solution. */
  readonly answer: readonly AnswerFile[];
  /** Why the answer works. */
  readonly explanation?: string;
  /** For a puzzle, the names of its picture's stops: each fault, and then the book's repair. */
  readonly pictureStops?: readonly string[];
  /** A further goal for people who finish early. */
  readonly next?: string;
  /** Speaker notes for the task's slide. */
  readonly notes?: string | undefined;
}

export interface TaskHint {
  readonly text: string;
  /** Code to paste into the task's program. `text` says where. */
  readonly code?: string | undefined;
}

export interface AnswerFile {
  readonly file: string;
  readonly code: string;
  /** The indexes of the lines in `code` that differ from the task's starting code. */
  readonly changedLines?: readonly number[];
}

/** The task ID of the contest, in which the participants' Score plugins are ranked. */
export const CONTEST_TASK_ID = 'contest';
