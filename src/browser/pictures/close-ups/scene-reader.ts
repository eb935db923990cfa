/** Reads a close-up's scenes from outlines, and keeps the list of the kinds that an outline needs for that. */
import type { Run } from '../../../explain/questions/run.ts';
import type { OutlineReader, PageRun, RunningCell } from '../../state/run/run.ts';
import type { CloseUp } from './close-up.ts';
import { type Scene, sceneOf, stopsOf } from './scene.ts';
import { hasEditedCode } from './settings.ts';
import { watchReading } from './watch-reading.ts';

export class SceneReader implements OutlineReader {
  kinds: readonly string[];
  readonly #closeUp: CloseUp;
  readonly #original: string;
  readonly #picked: () => string | undefined;
  /** Checking an outline reads its scene, so `read` needn't do that again. */
  #checked: { events: Run['events']; picked: string | undefined; scene: Scene } | undefined;

  /** @param picked the subject that the reader has picked for the next run */
  constructor(
    closeUp: CloseUp,
    original: string,
    kinds: readonly string[],
    picked: () => string | undefined,
  ) {
    this.#closeUp = closeUp;
    this.#original = original;
    this.kinds = kinds;
    this.#picked = picked;
  }

  canRead(outline: PageRun, picked = this.#picked()): boolean {
    const read = (run: Run): Scene => this.#sceneOf(run, outline.cell, picked);
    const { kinds, result: scene } = watchReading(outline, read, outline.outlineKinds);
    if (kinds.length > 0 || !scene) return false;
    this.#checked = { events: outline.events, picked, scene };
    return true;
  }

  learnFrom(whole: PageRun): void {
    const { kinds } = watchReading(
      whole,
      (run) => this.#sceneOf(run, whole.cell, this.#picked()),
      this.kinds,
    );
    this.kinds = [...this.kinds, ...kinds];
  }

  /** Like `sceneOf`, but never throws. */
  read(run: Run & Pick<PageRun, 'cell'>, picked: string | undefined): Scene {
    try {
      const checked = this.#checked;
      const isChecked = checked?.events === run.events && checked.picked === picked;
      const scene = isChecked ? checked.scene : this.#sceneOf(run, run.cell, picked);
      stopsOf(this.#closeUp, scene);
      return scene;
    } catch (error) {
      // A reader's program can put anything into its trace, so reading its facts or their stops may fail.
      console.warn(error);
      return { subjects: [], subject: '' };
    }
  }

  #sceneOf(run: Run, cell: RunningCell | undefined, picked: string | undefined): Scene {
    const isEdited =
      cell?.key === this.#closeUp.program && hasEditedCode(cell.code, this.#original, this.#closeUp.settings);
    return sceneOf(this.#closeUp, run, picked, cell?.subject, isEdited);
  }
}
