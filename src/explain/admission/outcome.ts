/** What admission did with the reader's requests, summed up. The headline, Result and the table are all made from it. */
import type { EventData } from '#engine';
import { type Admission, deciding, passedIn } from '../questions/admission.ts';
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
  /** Those that a hook let through in `default`, because they name no namespace. */
  readonly inDefault: readonly string[];
  /** All its requests, by the guesses that their result rests on. Each guess is worded to follow "unless". */
  readonly cases: readonly { readonly unless: readonly string[]; readonly titles: readonly string[] }[];
}

export interface Tally {
  /** Each request is in the group of its result. If a rule changed it, and it got through, it's also in `changed`. */
  readonly groups: readonly Group[];
  /** All requests, each once, in the order of the groups. */
  readonly titles: readonly string[];
  /** The reader has one rule, and nothing else objected to a request or changed it. */
  readonly isOneRule: boolean;
  readonly canMutate: boolean;
}

/** A result is certain if one rule gave it without a guess. */
function unlessOf({ result, verdicts }: Admission): string[] {
  const all = verdicts.filter((each) => each.result === result).map(({ guesses = [] }) => guesses);
  return all.every(({ length }) => length > 0) ? (all[0] ?? []).map(({ unless }) => unless) : [];
}

/** What got the result, such as `the Pods of Deployment shop`. */
function subjectOf(title: string, admission: Admission, { kind }: Admission): string {
  if (kind === admission.kind) return title;
  return `the ${kind.endsWith('s') ? kind : `${kind}s`} of ${title}`;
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
    resultsOf(admission).map((decided) => ({
      title,
      subject: subjectOf(title, admission, decided),
      decided,
      isInDefault: [decided, admission, ...admission.dependents].some(passedIn),
    })),
  );
  const groups = ORDER.flatMap((result): Group[] => {
    const own = rows.filter(({ decided }) => decided.result === result);
    const cases = new Map<string, { unless: string[]; titles: string[] }>();
    for (const { subject, decided } of own) {
      const unless = unlessOf(decided);
      const known = cases.get(`${unless}`) ?? { unless, titles: [] };
      known.titles.push(subject);
      cases.set(`${unless}`, known);
    }
    const isPass = result === 'allowed' || result === 'changed';
    const inDefault = own.flatMap(({ title, isInDefault }) => (isPass && isInDefault ? title : []));
    return own.length > 0
      ? [{ result, titles: own.map(({ title }) => title), inDefault, cases: [...cases.values()] }]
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
    canMutate: rules.some(({ isValidating }) => !isValidating),
  };
}
