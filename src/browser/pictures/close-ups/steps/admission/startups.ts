/** What the table knows about whether the changed Pods still run, and the words for that. */
import { createContext } from 'preact';
import type { Startup } from '../../../../../explain/admission/startup/check.ts';
import { count } from '../../../../../explain/words.ts';
import type { Table } from './rows.ts';

export interface Startups {
  /** The Pods that have been checked, by the titles of their rows. */
  readonly results: ReadonlyMap<string, Startup>;
  readonly status: 'idle' | 'running' | 'failed';
  readonly checkAll?: () => void;
}

/** Only a workbench checks the Pods. */
export const StartupsContext = createContext<Startups>({ results: new Map(), status: 'idle' });

const countOfKind = ({ results }: Startups, wanted: Startup['kind']): number =>
  [...results.values()].filter(({ kind }) => kind === wanted).length;

export const uncheckedIn = ({ rows }: Table, { results }: Startups): number =>
  rows.filter(({ pod, title }) => pod && !results.has(title)).length;

/** The headline, if the check has found something. */
export function alarmOf(table: Table, startups: Startups): string | undefined {
  const failing = countOfKind(startups, 'fails');
  const amount = failing || countOfKind(startups, 'needs');
  if (amount === 0) return undefined;
  const pods = `${uncheckedIn(table, startups) > 0 ? 'at least ' : ''}${count(amount, 'Pod')}`;
  const what = failing ? 'won’t run' : `${amount === 1 ? 'needs' : 'need'} something new to run`;
  return `With your ${table.outcome.ruleNoun}, ${pods} ${what}.`;
}
