/** The requests of a run, for the steps that are about any request, and not only about a Pod. */
import { isOwn, type Request, requestsOf } from '../../../../../explain/questions/requests.ts';
import type { Run } from '../../../../../explain/questions/run.ts';

const SUBJECTS_MAX = 30;

/** Indexes a run's requests by label. Those with the same label look the same, so only the latest is kept. */
export function byLabel(run: Run, labelOf: (request: Request) => string | undefined): Map<string, Request> {
  const requests = requestsOf(run);
  const labeled = new Map<string, Request>();
  // Add the reader's requests last, so that they survive the cut to `SUBJECTS_MAX`.
  for (const request of [...requests.filter((each) => !isOwn(each)), ...requests.filter(isOwn)]) {
    const label = labelOf(request);
    if (label === undefined) continue;
    labeled.delete(label);
    labeled.set(label, request);
  }
  return new Map([...labeled].slice(-SUBJECTS_MAX));
}
