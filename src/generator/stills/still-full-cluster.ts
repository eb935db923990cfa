/** Runs the book's admission.ts and scheduler.ts on the full cluster, and renders the prologue's first screen. */
import {
  closeUp,
  FullClusterView,
  type PrologueData,
  readShownPods,
} from '../../browser/pages/prologue/full-cluster-view.tsx';
import { createClock } from '../../browser/pictures/clock/clock.ts';
import { stopsOf } from '../../browser/pictures/close-ups/scene.ts';
import { BOOK_FILES } from '../../browser/widgets/cell/bring/chapters-draft.ts';
import { buildFullClusterProgram } from '../../explain/bring/full-cluster.ts';
import { stepRules } from '../../explain/step-rules.ts';
import { page } from '../content/links.ts';
import { bookSteps } from '../content/steps.ts';
import { prerender } from '../programs/prerender.ts';
import { renderHtml } from './render-html.ts';

export async function prerenderFullCluster(): Promise<{ html: string; data: PrologueData }> {
  const program = buildFullClusterProgram(BOOK_FILES, BOOK_FILES);
  const { trace, untraced } = await prerender(program.entry, { program });
  const book = readShownPods({ events: trace, untraced }, []);
  const steps = Object.fromEntries(
    stepRules.flatMap(({ chapterFile, step }) =>
      chapterFile ? [[chapterFile, { number: step, path: bookSteps()[step - 1]?.path }]] : [],
    ),
  ) as PrologueData['steps'];
  const clock = createClock(book[0] ? stopsOf(closeUp, book[0].scene) : []);
  const result = { pods: book, used: [], broken: [] };
  return {
    html: renderHtml(FullClusterView, { book, steps, result, shown: 0, clock, root: page('') }),
    data: { book, steps },
  };
}
