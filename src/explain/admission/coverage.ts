/** Compares the kinds of request that the reader's admission rules match with those that a trial sent. */
import type { EventData } from '#engine';
import type { Admission } from '../questions/admission.ts';

type TrialStarted = EventData['trial.started'];

export interface TrialCoverage {
  readonly tried: readonly string[];
  readonly untried: readonly string[];
  /** The rules that also match the cluster's constant background requests, which a trial never sends. */
  readonly busy: readonly Pick<TrialStarted['rules'][number], 'name' | 'busyWith'>[];
}

export function coverageOf(
  admissions: readonly Admission[],
  { request, rules }: TrialStarted,
): TrialCoverage {
  const tested = admissions
    .flatMap((each) => [each, ...each.dependents])
    .filter(({ result }) => result !== 'not tested');
  const hasRun = (name: string, wanted: string): boolean =>
    tested.some(
      ({ operation, verdicts }) =>
        operation === wanted && verdicts.some(({ by, result }) => by === name && result !== 'not matched'),
    );
  // An operation other than the trial's main one only counts if every rule for it has run. For example, a
  // second copy of a Deployment is an update, but it doesn't test a rule about Pod updates.
  const wasTried = (wanted: string): boolean =>
    wanted === request
      ? tested.length > 0
      : rules.every(
          ({ name, requests }) => !requests.some((each) => each === wanted) || hasRun(name, wanted),
        );
  const operations = [...new Set([request, ...rules.flatMap(({ requests }) => requests)])];
  return {
    tried: operations.filter(wasTried),
    untried: [
      ...operations.filter((each) => !wasTried(each)),
      ...new Set(rules.flatMap(({ otherRequests }) => otherRequests)),
    ],
    busy: rules.flatMap(({ name, busyWith }) => (busyWith ? { name, busyWith } : [])),
  };
}
