/** What the table knows about whether the changed Pods still run, and the words for that. */
import { createContext } from 'preact';
import type { Startup } from '../../../../../explain/admission/startup/check.ts';
import type { Symptom } from '../../../../../explain/admission/startup/failures.ts';
import type { Table } from './rows.ts';

export interface Startups {
  /** The Pods that have been checked, by the titles of their rows. */
  readonly results: ReadonlyMap<string, Startup>;
  readonly status: 'idle' | 'running' | 'failed';
  readonly checkAll?: () => void;
}

/** Only a workbench checks the Pods. */
export const StartupsContext = createContext<Startups>({ results: new Map(), status: 'idle' });

export const uncheckedIn = ({ rows }: Table, { results }: Startups): number =>
  rows.filter(({ pod, title }) => pod && !results.has(title)).length;

const symptoms: Readonly<Record<Symptom, readonly [one: string, several: string]>> = {
  restarts: ['keeps restarting', 'keep restarting'],
  unready: ['never gets ready', 'never get ready'],
  init: ['stays in Init', 'stay in Init'],
  unfinished: ['never finishes', 'never finish'],
  stopped: ['gets stopped', 'get stopped'],
};

/** What this many Pods do. */
export const symptomWords = (symptom: Symptom | undefined, pods = 1): string =>
  symptom ? symptoms[symptom][pods === 1 ? 0 : 1] : 'won’t run';

export const minuteWords = (minutes: number): string =>
  `${'two three four five six seven eight nine ten'.split(' ')[minutes - 2]} minutes`;
