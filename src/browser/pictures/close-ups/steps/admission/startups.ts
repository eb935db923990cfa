/**
 * The state and labels of the startup check, which tests whether Pods still run after a webhook or policy has
 * mutated them.
 */
import { createContext } from 'preact';
import type { StartupResult } from '../../../../../explain/admission/startup/check.ts';
import type { Symptom } from '../../../../../explain/admission/startup/start-failure.ts';
import type { TrialTable } from './rows.ts';

export interface Startups {
  /** The Pods that have been checked, by the titles of their rows. */
  readonly results: ReadonlyMap<string, StartupResult>;
  readonly status: 'idle' | 'running' | 'failed';
  readonly checkAll?: () => void;
}

/** Provides the startup check's results. It's empty outside a workbench. */
export const StartupsContext = createContext<Startups>({ results: new Map(), status: 'idle' });

export const countUnchecked = ({ rows }: TrialTable, { results }: Startups): number =>
  rows.filter(({ pod, title }) => pod && !results.has(title)).length;

const symptoms: Readonly<Record<Symptom, readonly [one: string, several: string]>> = {
  restarts: ['keeps restarting', 'keep restarting'],
  unready: ['never gets ready', 'never get ready'],
  init: ['stays in Init', 'stay in Init'],
  unfinished: ['never finishes', 'never finish'],
  stopped: ['gets stopped', 'get stopped'],
};

/** Formats a symptom as a verb phrase that agrees with the number of Pods, such as "keep restarting". */
export const formatSymptom = (symptom: Symptom | undefined, pods = 1): string =>
  symptom ? symptoms[symptom][pods === 1 ? 0 : 1] : 'won’t run';
