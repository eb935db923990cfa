/** Puts an error about a text on its line, if the text is one of the program's files. */

import { FileError } from '../../sim/file-error.ts';
import { host } from '../../sim/host.ts';
import { micros } from '../../sim/time.ts';
import { ClusterFileError } from '../export/cluster-file.ts';
import { PasteError } from '../export/pasted-yaml.ts';
import type { ComparisonOptions } from './comparison.ts';
import { lineOfMistake } from './configuration-line.ts';
import { scheduleDay } from './one-day.ts';
import { Rule } from './rule.ts';

const fileOf = (text: unknown): string | undefined =>
  Object.entries(host.files ?? {}).find(([, each]) => each === text)?.[0];

export function fromFile<T>(text: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    const file = fileOf(text);
    if (!file || !(error instanceof Error)) throw error;
    const lines = text.split('\n');
    const nextWith = (from: number, key: string): number =>
      1 + lines.findIndex((each, at) => at + 1 >= from && each.includes(`${key}:`)) || from;
    const line = error instanceof ClusterFileError ? error.path.reduce(nextWith, error.line) : 1;
    throw new FileError(file, line, error.message);
  }
}

const EMPTY = { nodes: [], pods: [], others: [], runsOn: {}, diskZones: {}, kept: {} };

/** Some mistakes, such as a plugin that doesn't exist, only show when a scheduler starts. */
async function started(scheduler: ComparisonOptions['scheduler'], profile?: string): Promise<Rule> {
  const rule = new Rule(scheduler, profile);
  if (rule.options.config) await scheduleDay(EMPTY, { seed: 0, nodes: [], order: [] }, rule, micros(0));
  return rule;
}

export async function ruleFromFile(
  scheduler: NonNullable<ComparisonOptions['scheduler']>,
  profile?: string,
): Promise<Rule> {
  const file = fileOf(scheduler.config);
  if (!file) return new Rule(scheduler, profile);
  const messageWith = (config: string): Promise<string | undefined> =>
    started({ ...scheduler, config }).then(
      () => undefined,
      (error) => error?.message,
    );
  try {
    return await started(scheduler, profile);
  } catch (error) {
    if (error instanceof PasteError) throw new FileError(file, error.line, error.message);
    // If the reader's own plugin is the cause, the first day points to its line.
    if (!(error instanceof Error) || error.message === (await messageWith(ONE_PROFILE)))
      return new Rule(scheduler, profile);
    const line = await lineOfMistake(`${scheduler.config}`, error.message, messageWith);
    throw new FileError(file, line, error.message);
  }
}

/** It differs from the default, so a scheduler starts with it. */
const ONE_PROFILE =
  '{ apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration, profiles: [{ schedulerName: a }] }';
