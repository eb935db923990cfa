/** The error that takes the headline's place. Half-typed code has errors too, so it waits for a pause in the typing. */
import { effect, type ReadonlySignal, signal } from '@preact/signals';
import { isYaml } from '../../../runtime/card-text.ts';
import type { Result } from '../../widgets/cell/runs.ts';

export interface Trouble {
  readonly headline: string;
  readonly message: string;
}

/** After this long without a key, the reader is waiting for an answer. */
export const SETTLED_MS = 1_500;

function troubleIn({ outputs, problems = [] }: Result, isSetAside: boolean): Trouble | undefined {
  const error = outputs.find((output) => output.kind === 'error')?.error;
  const where = error?.file && isYaml(error.file) ? error.file : 'program';
  if (error?.failure) return { headline: 'Couldn’t run your program.', message: error.message };
  if (error)
    return {
      headline: error.longerMs ? 'Your program took too long.' : `Your ${where} has an error.`,
      message: error.message,
    };
  const [problem] = problems;
  if (!isSetAside) return undefined;
  return { headline: `Your ${problem?.file ?? 'YAML'} has an error.`, message: problem?.message ?? '' };
}

/**
 * Once it's shown, it stays until a run works, so it doesn't flash either way.
 * @param isSetAside the picture doesn't show the result's run
 */
export function settledTrouble(
  text: ReadonlySignal<string>,
  result: ReadonlySignal<Result | undefined>,
  isSetAside: ReadonlySignal<boolean>,
): ReadonlySignal<Trouble | undefined> {
  const shown = signal<Trouble | undefined>(undefined);
  effect(() => {
    const [last, code] = [result.value, text.value];
    if (last?.code !== code) return undefined;
    const trouble = troubleIn(last, isSetAside.value);
    const show = (): void => void (shown.value = trouble);
    if (!trouble || last.wasAskedFor) return show();
    const timer = setTimeout(show, SETTLED_MS);
    return () => clearTimeout(timer);
  });
  return shown;
}
