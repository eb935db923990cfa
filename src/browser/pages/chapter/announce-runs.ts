/** Tells a screen reader what a new command has printed, or what an edit or a press has changed. */
import { effect, type ReadonlySignal } from '@preact/signals';
import { announce } from '../../base/dom/announce.ts';
import { TYPING_PAUSE_MS } from '../../widgets/cell/extensions.ts';
import { describeRun } from './chapter-picture.tsx';
import type { TaskVerdict } from './chapter-tasks.ts';
import type { ShownRun } from './shown-run.ts';

export function announceRuns(
  shown: ReadonlySignal<ShownRun>,
  verdict: ReadonlySignal<TaskVerdict | undefined>,
  bookCommandCount: number,
): void {
  let commandCount = bookCommandCount;
  let lastResult = describeRun(shown.peek());
  effect(() => {
    const [run, task = ''] = [shown.value, verdict.value?.text];
    const pause = setTimeout(() => {
      // The text describes its own runs.
      if (run.isStarting || (run.kind !== 'card' && run.kind !== 'guess')) return;
      const printed = (run.kind === 'card' ? run.log.commands.slice(commandCount) : []).map(
        (command) => command.printed,
      );
      const result = `${describeRun(run)} ${task}`.trim();
      // The card's alert already reads an error.
      const news = [...printed, result === lastResult || run.error ? '' : result.replaceAll('`', '')];
      if (run.kind === 'card') commandCount = run.log.commands.length;
      lastResult = result;
      if (news.some(Boolean)) announce(news.join('\n'));
    }, TYPING_PAUSE_MS);
    return () => clearTimeout(pause);
  });
}
