/** Which of the requests that the reader's rules match were tried, and which weren't. */
import type { EventData } from '#engine';
import type { Admission } from '../questions/admission.ts';

type Started = EventData['trial.started'];

export interface Coverage {
  readonly tried: readonly string[];
  readonly untried: readonly string[];
  /** The rules that also get what the cluster's own parts send all the time. A trial never sends that. */
  readonly busy: readonly Pick<Started['rules'][number], 'name' | 'busyWith'>[];
}

export function coverageOf(admissions: readonly Admission[], { request, rules }: Started): Coverage {
  const tested = admissions
    .flatMap((each) => [each, ...each.dependents])
    .filter(({ result }) => result !== 'not tested');
  const hasRun = (name: string, wanted: string): boolean =>
    tested.some(
      ({ operation, verdicts }) =>
        operation === wanted && verdicts.some(({ by, result }) => by === name && result !== 'not matched'),
    );
  // A second copy of a Deployment is an update, but it doesn't try a rule about updates of Pods.
  const wasTried = (wanted: string): boolean =>
    wanted === request
      ? tested.length > 0
      : rules.every(
          ({ name, requests }) => !requests.some((each) => each === wanted) || hasRun(name, wanted),
        );
  const named = [...new Set([request, ...rules.flatMap(({ requests }) => requests)])];
  return {
    tried: named.filter(wasTried),
    untried: [
      ...named.filter((each) => !wasTried(each)),
      ...new Set(rules.flatMap(({ otherRequests }) => otherRequests)),
    ],
    busy: rules.flatMap(({ name, busyWith }) => (busyWith ? { name, busyWith } : [])),
  };
}
