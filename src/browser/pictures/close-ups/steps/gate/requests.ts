/** The requests of a run, for the steps that are about any request, and not only about a Pod. */
import { isOwn, type Request, requestsOf } from '../../../../../programs/questions/requests.ts';
import type { Run } from '../../../../../programs/questions/run.ts';

const SUBJECTS_MAX = 30;

/** The last request with each label. The reader's own come last, because the last one is shown first. */
export function byLabel(run: Run, labelOf: (request: Request) => string | undefined): Map<string, Request> {
  const requests = requestsOf(run);
  const labeled = new Map<string, Request>();
  for (const request of [...requests.filter((each) => !isOwn(each)), ...requests.filter(isOwn)]) {
    const label = labelOf(request);
    if (label === undefined) continue;
    labeled.delete(label);
    labeled.set(label, request);
  }
  return new Map([...labeled].slice(-SUBJECTS_MAX));
}
