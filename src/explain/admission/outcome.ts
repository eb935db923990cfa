/** Groups the requests of an admission trial by result, for the workbench's headline and table. */
import type { EventData } from '#engine';
import { type Admission, decidingAdmission } from '../questions/admission.ts';
import { type AdmissionResult, isObjection, isRefusal } from '../questions/rule-verdicts.ts';

/** The display order of the results, most serious first. */
const ORDER: readonly AdmissionResult[] = [
  'denied',
  'failed',
  'ignored',
  'warned',
  'audited',
  'depends',
  'not tested',
  'changed',
  'allowed',
  'not matched',
];

export interface ResultGroup {
  readonly result: AdmissionResult;
  /** The titles of the requests with this result, in the order in which they were sent. */
  readonly titles: readonly string[];
  /**
   * The distinct sets of guesses that these results depend on. Each guess is a clause that can follow
   * "unless".
   */
  readonly cases: readonly (readonly string[])[];
}

export interface TrialTally {
  /**
   * The requests, grouped by result. An accepted request that a rule changed is also in the group `changed`.
   */
  readonly groups: readonly ResultGroup[];
  /** The titles of all requests, without duplicates, in the order of the groups. */
  readonly titles: readonly string[];
  /** Whether the reader has exactly one rule, and nothing else objected to a request or changed it. */
  readonly isOneRule: boolean;
  readonly canMutate: boolean;
  /** The reader's rules that rejected every request that they matched, and the number of those requests. */
  readonly rejectingAll: readonly { readonly name: string; readonly matched: number }[];
  /** What to call the reader's rules. */
  readonly ruleNoun: 'hook' | 'policy' | 'rules';
  /** What to call the requests: 'object' if all of them create or update an object from the reader's file. */
  readonly noun: 'object' | 'request';
}

/**
 * Returns the "unless" clauses of the guesses behind a result. Empty if any rule gave that result without a
 * guess.
 */
function unlessClausesOf({ result, verdicts }: Admission): string[] {
  const all = verdicts.filter((each) => each.result === result).map(({ guesses = [] }) => guesses);
  return all.every(({ length }) => length > 0) ? (all[0] ?? []).map(({ unless }) => unless) : [];
}

/**
 * Returns one entry for each group that a request belongs in. A request that was both changed and warned
 * about gets two, so that the warning doesn't hide the change.
 */
function resultsOf(admission: Admission): Admission[] {
  const decided = decidingAdmission(admission);
  const changed =
    isObjection(decided) &&
    decided.isAccepted &&
    [admission, ...admission.dependents].find(({ verdicts }) =>
      verdicts.some(({ result }) => result === 'changed'),
    );
  return changed ? [decided, { ...changed, result: 'changed' }] : [decided];
}

/** A workload counts as rejected if its Pods are. */
function findRulesRejectingAll(
  requests: readonly Admission[],
  rules: EventData['trial.started']['rules'],
): TrialTally['rejectingAll'] {
  return rules.flatMap(({ name }) => {
    const matched = requests
      .map((admission) =>
        [admission, ...admission.dependents]
          .flatMap(({ verdicts }) => verdicts)
          .filter(({ by, result }) => by === name && result !== 'not matched'),
      )
      .filter(({ length }) => length > 0);
    const rejectsAll = matched.length > 0 && matched.every((verdicts) => verdicts.some(isRefusal));
    return rejectsAll ? { name, matched: matched.length } : [];
  });
}

/** Groups requests by result. The keys of `requests` are their titles. */
export function tallyResults(
  requests: ReadonlyMap<string, Admission>,
  rules: EventData['trial.started']['rules'],
): TrialTally {
  const rows = [...requests].flatMap(([title, admission]) =>
    resultsOf(admission).map((decided) => ({ title, decided })),
  );
  const groups = ORDER.flatMap((result): ResultGroup[] => {
    const groupRows = rows.filter(({ decided }) => decided.result === result);
    const cases = new Map(
      groupRows.map(({ decided }) => unlessClausesOf(decided)).map((unless) => [`${unless}`, unless]),
    );
    return groupRows.length > 0
      ? [{ result, titles: groupRows.map(({ title }) => title), cases: [...cases.values()] }]
      : [];
  });
  const hasActed = ({ result }: { result: AdmissionResult }): boolean =>
    result === 'changed' || isObjection({ result });
  const actors = rows.flatMap(({ decided }) =>
    hasActed(decided) ? decided.verdicts.filter(({ result }) => result === decided.result) : [],
  );
  return {
    groups,
    titles: [...new Set(groups.flatMap(({ titles }) => titles))],
    isOneRule: rules.length === 1 && actors.every(({ by }) => by === rules[0]?.name),
    ruleNoun: rules.length !== 1 ? 'rules' : rules[0]?.isHook ? 'hook' : 'policy',
    noun: [...requests.values()].every(({ operation }) => operation === 'create' || operation === 'update')
      ? 'object'
      : 'request',
    rejectingAll: findRulesRejectingAll([...requests.values()], rules),
    canMutate: rules.some(({ isValidating }) => !isValidating),
  };
}
