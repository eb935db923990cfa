/** Lists a run's API requests, for the close-ups in which the reader picks a request instead of a Pod. */
import { isFromReader, readRequests, type TracedRequest } from '../../../../../explain/questions/requests.ts';
import type { Run } from '../../../../../explain/questions/run.ts';

const SUBJECTS_MAX = 30;

/** Indexes a run's requests by label. Of several with the same label, only the latest is kept. */
export function indexRequestsByLabel(
  run: Run,
  labelOf: (request: TracedRequest) => string | undefined,
): Map<string, TracedRequest> {
  const requests = readRequests(run);
  const labeled = new Map<string, TracedRequest>();
  // Add the reader's requests last, so that they survive the cut to `SUBJECTS_MAX`.
  for (const request of [
    ...requests.filter((each) => !isFromReader(each)),
    ...requests.filter(isFromReader),
  ]) {
    const label = labelOf(request);
    if (label === undefined) continue;
    labeled.delete(label);
    labeled.set(label, request);
  }
  return new Map([...labeled].slice(-SUBJECTS_MAX));
}
