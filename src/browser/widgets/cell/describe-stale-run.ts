import { hasErrors } from '../../../explain/questions/half-typed.ts';
import type { PageRun } from '../../state/run/run.ts';

/** Says what the picture and the terminal show instead of a run that failed too early for them. */
export function describeStaleRun(shown: PageRun | undefined): string {
  if (shown && hasErrors(shown)) return 'kubectl still shows an earlier run, which also had an error.';
  return `The picture and kubectl still show ${shown ? 'your last run that worked' : 'the book’s program'}.`;
}
