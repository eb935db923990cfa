/** The night's card as the book has it, and the book's way through it. This only runs during the build. */
import type { CellSource } from '../../../browser/widgets/cell/source.ts';
import { puzzles } from '../../../explain/first-day/puzzles.ts';
import { bookTextAfter } from '../../../explain/first-day/repairs.ts';
import { NIGHT } from '../../../explain/night.ts';
import { REHEARSAL } from '../../../runtime/assets.ts';
import { fileIn } from '../../../runtime/card-text.ts';
import { CHUNK_LOADER } from '../../../runtime/sandbox/messages.ts';
import { applyEdits } from '../core/edit.ts';
import { withService, wrapInDeployment } from './manifest.ts';

const PROGRAM = `const { showNight } = await ${CHUNK_LOADER}('${REHEARSAL}');\nawait showNight('pod.yaml');`;

/** @param firstDay the original text of the puzzles' card */
export const buildNightCard = (firstDay: string): CellSource => ({
  key: NIGHT.cell,
  original: withService(fileIn(bookTextAfter(firstDay, puzzles.length), 'pod.yaml') ?? '') ?? '',
  yaml: { name: 'pod.yaml', program: PROGRAM },
});

export interface Rung {
  /** What the manifest has at this rung. Backticks mark code. */
  readonly label: string;
  readonly manifest: string;
}

/** Returns the book's manifest, and then its text after each repair. */
export function buildLadder(original: string): Rung[] {
  const wrapped = wrapInDeployment(original) ?? '';
  const doubled = wrapped.replace('replicas: 1', 'replicas: 2');
  const path = ['spec', 'template', 'spec', 'containers', 0, 'lifecycle', 'preStop'];
  const sleeping = applyEdits(doubled, [{ document: 0, path, value: { sleep: { seconds: 5 } } }]);
  return [
    { label: 'A bare Pod', manifest: original },
    { label: 'A Deployment', manifest: wrapped },
    { label: 'Two replicas', manifest: doubled },
    { label: 'And a `preStop` sleep', manifest: sleeping?.manifest ?? '' },
  ];
}
