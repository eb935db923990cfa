/** Tells a screen reader what a press, an edit or a command has changed. Scrolling announces nothing. */
import { computed, effect, signal } from '@preact/signals';
import { announce } from '../../base/dom/announce.ts';
import { TYPING_PAUSE_MS } from '../../widgets/cell/kind.ts';
import { describeAt, describeRun } from './chapter-picture.tsx';
import type { PageModel } from './page-model.ts';
import type { PicturedRun } from './pictured-run.ts';

/** The reader's last action, whose result is still of interest. */
interface Action {
  readonly pauseMs?: number;
  /** For new commands: the number of commands that the log had before them. */
  readonly commandsBefore?: number;
  /** Whether to announce the caption and its note even if the picture already showed them. */
  readonly repeatsCaption?: boolean;
}

/** How long a result has to stay the same after a press, or a slider's move, before it's announced. */
const PRESS_PAUSE_MS = 400;
/** The buttons that always announce the caption, because the picture may already show what they ask for. */
const SHOW_BUTTONS = '[data-cue] button, [data-action="add"], [data-action="type"], .what-if button';

/** Returns the caption at which the picture comes to rest, its note, and the card's verdict. */
function describeResult(run: PicturedRun, verdict = ''): [caption: string, note: string, verdict: string] {
  if (run.kind !== 'card' && run.kind !== 'experiment')
    return [describeAt(run, run.range?.to), run.note ?? '', ''];
  // The card's alert already reads an error.
  return [run.error ? '' : describeRun(run), run.note ?? '', verdict];
}

export function announceRuns(model: PageModel): void {
  const { shown, section } = model;
  const verdict = model.select((state) => state.verdict?.text);
  const action = signal<Action | undefined>(undefined);
  /** The parts of the last result, whether they were announced or the reader only scrolled to them. */
  let known: readonly string[] = [];
  const expect = (next: Action): void => {
    // Wait a frame, because the press itself may scroll to another section.
    requestAnimationFrame(() => {
      if (next.repeatsCaption) known = [];
      action.value = next;
    });
  };
  // Forget the action when the reader moves on to another picture.
  computed(() => section.value.stop ?? shown.value.kind).subscribe(() => (action.value = undefined));

  model
    .select(({ lastChange }) => lastChange)
    .subscribe((change) => {
      if (change?.type === 'commands') expect({ commandsBefore: change.countBefore });
      else if (change?.isTyped) expect({ pauseMs: TYPING_PAUSE_MS });
    });

  const handlePress = ({ target }: Event): void => {
    // Skip the buttons of the last chapter's replay (`.pod-trip`), which makes its own announcements.
    const control = (target as Element).closest('.lesson :is(button:not(.pod-trip *), [type="range"])');
    if (control) expect({ repeatsCaption: control.matches(SHOW_BUTTONS) });
  };
  for (const type of ['click', 'input']) addEventListener(type, handlePress, { capture: true });

  effect(() => {
    const [run, task, current] = [shown.value, verdict.value, action.value];
    const { commands } = run.log;
    if (run.isStarting || (run.isOld && !run.error) || commands.length === current?.commandsBefore) return;
    const pause = setTimeout(() => {
      const parts = describeResult(run, task);
      const [caption, note, newVerdict = ''] = parts.map((part) =>
        known.includes(part) ? '' : part.replaceAll('`', ''),
      );
      known = parts;
      const typed = commands.slice(current?.commandsBefore ?? commands.length);
      const output = typed.map(({ printed }) => printed).filter(Boolean);
      // A caption would sound like the output's last row, so an output replaces it, and ends the action.
      const result = (output.length > 0 ? output : [caption, note]).filter(Boolean).join('\n');
      // A near miss may be put in the caption's own words.
      const isRepeat = result.includes(newVerdict.replace(/^Not yet: /, ''));
      const ending = isRepeat ? newVerdict.replace(/^Not yet: .*/, 'The task isn’t done yet.') : newVerdict;
      if (current && (result || ending)) announce(`${result}\n${ending}`.trim());
      if (output.length > 0) action.value = undefined;
    }, current?.pauseMs ?? PRESS_PAUSE_MS);
    return () => clearTimeout(pause);
  });
}
