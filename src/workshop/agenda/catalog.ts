/**
 * Everything in the book that an agenda can name. The build writes it into `class/catalog.json`.
 * In all of its texts, backticks mark code, and an empty line ends a paragraph.
 */

export interface Catalog {
  /** The titles of the story's scenes. */
  readonly scenes: readonly string[];
  /** The first paragraph of each scene, for the presenter's notes. */
  readonly sceneNotes?: readonly string[];
  readonly steps: readonly CatalogStep[];
  readonly questions: readonly CatalogQuestion[];
  readonly tasks: readonly CatalogTask[];
  /** The book's agendas. The first is the default. */
  readonly agendas: readonly BookAgenda[];
  /** Where the book is published, if the build knows that. */
  readonly publicAddress?: string;
}

export interface BookAgenda {
  /** Also its anchor on `/workshop/`. */
  readonly id: string;
  readonly title: string;
  /** Its YAML. */
  readonly text: string;
}

export interface CatalogStep {
  /** Such as `score`. */
  readonly id: string;
  readonly number: number;
  /** Its question, such as "Why node-1?" */
  readonly title: string;
  /** Its page, such as `3-handoff/score/`. */
  readonly path: string;
  /** The labels of its picture's stops. */
  readonly stops: readonly string[];
  readonly whatIfs: readonly CatalogWhatIf[];
  /** Its talking points. */
  readonly notes: string;
}

export interface CatalogWhatIf {
  /** Such as "What if a plugin prefers node-3?" */
  readonly question: string;
  /** The paragraph in which the step describes the experiment, and asks for a guess. */
  readonly setup?: string;
  /** The text of its button. */
  readonly button: string;
  /** The step's answer, as one paragraph, for the presenter's notes. */
  readonly answer?: string;
}

export interface CatalogQuestion {
  /** Such as `created`. */
  readonly id: string;
  /** The name under which an answer is saved, such as `questions/2-gate/created`. */
  readonly key: string;
  readonly title: string;
  readonly path: string;
  readonly commands: readonly PrintedCommand[];
  readonly choices: readonly CatalogChoice[];
  /** The commands that prove the right choice. */
  readonly proof: readonly PrintedCommand[];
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
  /** Such as `workbench/mutate`, `goals/score/1`, `small/update`, `mysteries/stuck-pending` or `contest`. */
  readonly id: string;
  /** The name under which a result is saved. A task that nothing checks has none. */
  readonly key?: string;
  /** A few words, such as "Write a webhook". */
  readonly title: string;
  /** What to do. */
  readonly text: string;
  /** They show the symptom that the text is about. */
  readonly commands?: readonly string[];
  /** Its page, which may have a fragment. */
  readonly path: string;
  /** Its card's program, such as `workbench/mutate.ts`. A mystery has none. */
  readonly cell?: string;
  readonly hints: readonly string[];
  /** The book's answer. */
  readonly answer: readonly AnswerFile[];
  /** A further goal for people who finish early. */
  readonly next?: string;
}

export interface AnswerFile {
  readonly file: string;
  readonly code: string;
}

/** The ID of the task whose Score plugins are ranked. */
export const CONTEST = 'contest';
