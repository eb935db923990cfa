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
  /** Each request is in one group, and no group is empty. */
  readonly groups: readonly Group[];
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
function subjectOf(title: string, admission: Admission): string {
  const { kind } = deciding(admission);
  if (kind === admission.kind) return title;
  return `the ${kind.endsWith('s') ? kind : `${kind}s`} of ${title}`;
}

/** @param requests by their titles */
export function outcomeOf(
  requests: ReadonlyMap<string, Admission>,
  rules: EventData['trial.started']['rules'],
): Tally {
  const rows = [...requests].map(([title, admission]) => ({
    title,
    subject: subjectOf(title, admission),
    decided: deciding(admission),
    isInDefault: [admission, ...admission.dependents].some(passedIn),
  }));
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
    isOneRule: rules.length === 1 && actors.every(({ by }) => by === rules[0]?.name),
    canMutate: rules.some(({ isValidating }) => !isValidating),
  };
}
