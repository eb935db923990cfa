/**
 * Chooses the error that replaces a workbench's headline. It's debounced, because half-typed code usually has
 * errors.
 */
import { effect, type ReadonlySignal, signal } from '@preact/signals';
import { isYaml } from '../../../runtime/card-text.ts';
import type { CardResultData } from '../../state/run/card-result.ts';
import { TYPING_PAUSE_MS } from '../../widgets/cell/kind.ts';

export interface RunErrorSummary {
  readonly headline: string;
}

function readRunError(
  { outputs, problems = [] }: CardResultData,
  isSetAside: boolean,
): RunErrorSummary | undefined {
  const error = outputs.find((output) => output.kind === 'error')?.error;
  const where = error?.file && isYaml(error.file) ? error.file : 'program';
  if (error?.failure) return { headline: 'Couldn’t run your program.' };
  if (error)
    return { headline: error.longerMs ? 'Your program took too long.' : `Your ${where} has an error.` };
  const [problem] = problems;
  if (!isSetAside) return undefined;
  return { headline: `Your ${problem?.file ?? 'YAML'} has an error.` };
}

/**
 * Returns a signal with the error to show. To avoid flicker, an error stays until a run succeeds.
 * @param isSetAside Whether `result` is newer than the run that the picture shows.
 */
export function debounceRunError(
  text: ReadonlySignal<string>,
  result: ReadonlySignal<CardResultData | undefined>,
  isSetAside: ReadonlySignal<boolean>,
): ReadonlySignal<RunErrorSummary | undefined> {
  const shown = signal<RunErrorSummary | undefined>(undefined);
  effect(() => {
    const [last, code] = [result.value, text.value];
    if (last?.code !== code) return undefined;
    const runError = readRunError(last, isSetAside.value);
    const show = (): void => void (shown.value = runError);
    if (!runError || last.wasAskedFor) return show();
    const timer = setTimeout(show, TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  });
  return shown;
}
