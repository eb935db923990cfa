/** Tells a screen reader what a new command has printed, or what an edit or a press has changed. */
import { effect, type ReadonlySignal } from '@preact/signals';
import { announce } from '../../base/dom/announce.ts';
import { TYPING_PAUSE_MS } from '../../widgets/cell/extensions.ts';
import { describeRun } from './chapter-picture.tsx';
import type { ShownRun } from './chapter-runs.ts';

export function announceRuns(
  shown: ReadonlySignal<ShownRun>,
  outcome: ReadonlySignal<string | undefined>,
): void {
  let commandCount = shown.peek().log.commands.length;
  let lastResult = describeRun(shown.peek());
  effect(() => {
    const [run, task = ''] = [shown.value, outcome.value];
    const pause = setTimeout(() => {
      if (run.isStarting) return;
      const printed = run.log.commands.slice(commandCount).map((command) => command.printed);
      const result = `${describeRun(run)} ${task}`.trim();
      // The card's alert already reads an error.
      const news = [...printed, result === lastResult || run.error ? '' : result.replaceAll('`', '')];
      commandCount = run.log.commands.length;
      lastResult = result;
      if (news.some(Boolean)) announce(news.join('\n'));
    }, TYPING_PAUSE_MS);
    return () => clearTimeout(pause);
  });
}
