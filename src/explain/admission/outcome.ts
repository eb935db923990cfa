/** What admission did with the reader's requests, summed up. The headline and the table are both made from it. */
import type { EventData } from '#engine';
import { type Admission, deciding } from '../questions/admission.ts';
import { isObjection, type Result } from '../questions/rule-verdicts.ts';

/** The results that need the most attention come first. */
const ORDER: readonly Result[] = [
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

export interface Group {
  readonly result: Result;
  /** Its requests, in the order in which they were sent. */
  readonly titles: readonly string[];
  /** The different sets of guesses that its results rest on. Each guess is worded to follow "unless". */
  readonly cases: readonly (readonly string[])[];
}

export interface Tally {
  /** Each request is in the group of its result. If a rule changed it, and it got through, it's also in `changed`. */
  readonly groups: readonly Group[];
  /** All requests, each once, in the order of the groups. */
  readonly titles: readonly string[];
  /** The reader has one rule, and nothing else objected to a request or changed it. */
  readonly isOneRule: boolean;
  readonly canMutate: boolean;
  /** What to call the reader's rules. */
  readonly ruleNoun: 'hook' | 'policy' | 'rules';
  /** What to call the requests. Creations and updates are each an object in the reader's file. */
  readonly noun: 'object' | 'request';
}

/** A result is certain if one rule gave it without a guess. */
function unlessOf({ result, verdicts }: Admission): string[] {
  const all = verdicts.filter((each) => each.result === result).map(({ guesses = [] }) => guesses);
  return all.every(({ length }) => length > 0) ? (all[0] ?? []).map(({ unless }) => unless) : [];
}

/** The request as it counts. A warning outranks a change, but mustn't hide it, so such a request counts twice. */
function resultsOf(admission: Admission): Admission[] {
  const decided = deciding(admission);
  const changed =
    isObjection(decided) &&
    decided.isAccepted &&
    [admission, ...admission.dependents].find(({ verdicts }) =>
      verdicts.some(({ result }) => result === 'changed'),
    );
  return changed ? [decided, { ...changed, result: 'changed' }] : [decided];
}

/** @param requests by their titles */
export function outcomeOf(
  requests: ReadonlyMap<string, Admission>,
  rules: EventData['trial.started']['rules'],
): Tally {
  const rows = [...requests].flatMap(([title, admission]) =>
    resultsOf(admission).map((decided) => ({ title, decided })),
  );
  const groups = ORDER.flatMap((result): Group[] => {
    const own = rows.filter(({ decided }) => decided.result === result);
    const cases = new Map(own.map(({ decided }) => unlessOf(decided)).map((unless) => [`${unless}`, unless]));
    return own.length > 0
      ? [{ result, titles: own.map(({ title }) => title), cases: [...cases.values()] }]
      : [];
  });
  const hasActed = ({ result }: { result: Result }): boolean =>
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
    canMutate: rules.some(({ isValidating }) => !isValidating),
  };
}
