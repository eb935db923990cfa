/** One-line notes that say what a cluster doesn't simulate. They aren't part of the trace. */
import { host } from './host.ts';
import { type PerSimulation, perSimulation } from './per-simulation.ts';

export class Notes {
  readonly #reportedTopics = new Set<string>();

  /** The notes that the interactive prompt hasn't shown yet. Undefined before the prompt's first command. */
  #forPrompt: string[] | undefined;
  #isPrompting = false;

  /** Reports a note, unless one with the same `topic` has already been reported. */
  add(note: string, topic: string = note): void {
    if (this.#reportedTopics.has(topic)) return;
    this.#reportedTopics.add(topic);
    this.#forPrompt?.push(note);
    if (!this.#isPrompting) host.note(note);
  }

  /**
   * Runs a command for the interactive prompt, and returns its result with the notes added since the previous
   * command. Notes aren't printed while the command runs.
   */
  async runAtPrompt<T>(run: () => Promise<T>): Promise<[result: T, notes: string[]]> {
    const notes = (this.#forPrompt ??= []);
    this.#isPrompting = true;
    try {
      return [await run(), notes.splice(0)];
    } finally {
      this.#isPrompting = false;
    }
  }
}

export const notesOf: PerSimulation<Notes> = perSimulation(() => new Notes());

/** Builds the note for a missing feature. `instead` is a sentence that says what happens in its place. */
export const notSimulated = (what: string, instead = 'It has no effect here.'): string =>
  `This cluster doesn't simulate ${what}. ${instead}`;
