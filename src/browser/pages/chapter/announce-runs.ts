/** Tells a screen reader what a new command has printed, or what an edit or a press has changed. */
import { effect, type ReadonlySignal } from '@preact/signals';
import { announce } from '../../base/dom/announce.ts';
import { TYPING_PAUSE_MS } from '../../widgets/cell/extensions.ts';
import { describeRun } from './chapter-picture.tsx';
import type { TaskVerdict } from './chapter-tasks.ts';
import type { ShownRun } from './shown-run.ts';

/** How long a slider has to rest before its result is announced. */
const SLIDING_PAUSE_MS = 400;

/** @param isExperimentInUse whether the reader has used the experiment, and hasn't only scrolled to it */
export function announceRuns(
  shown: ReadonlySignal<ShownRun>,
  verdict: ReadonlySignal<TaskVerdict | undefined>,
  bookCommandCount: number,
  isExperimentInUse?: ReadonlySignal<boolean>,
): void {
  /** How many of the reader's commands have been announced, for each cluster that takes commands. */
  const typedCounts: Partial<Record<ShownRun['kind'], number>> = { card: 0, experiment: 0 };
  let lastResult = describeRun(shown.peek());
  effect(() => {
    const [run, task = ''] = [shown.value, verdict.value?.text];
    const isExperiment = run.kind === 'experiment' && isExperimentInUse?.value;
    const tell = (): void => {
      // The text describes its own runs.
      if (run.isStarting || (run.kind !== 'card' && run.kind !== 'guess' && !isExperiment)) return;
      const typed = run.kind in typedCounts ? run.log.commands.slice(run.fixedCount ?? bookCommandCount) : [];
      const printed = typed.slice(typedCounts[run.kind]).map((command) => command.printed);
      const caption = describeRun(run);
      // A near miss may be put in the caption's own words.
      const result =
        `${caption} ${caption.includes(task.replace(/^Not yet: /, '')) ? task.split(':')[0] : task}`.trim();
      // The card's alert already reads an error.
      const news = [...printed, result === lastResult || run.error ? '' : result.replaceAll('`', '')];
      if (run.kind in typedCounts) typedCounts[run.kind] = typed.length;
      lastResult = result;
      if (news.some(Boolean)) announce(news.join('\n'));
    };
    const isSliding = document.activeElement?.matches('.experiment-slider input');
    const pause = setTimeout(tell, isSliding ? SLIDING_PAUSE_MS : TYPING_PAUSE_MS);
    return () => clearTimeout(pause);
  });
}
