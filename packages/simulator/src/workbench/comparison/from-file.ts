/**
 * Adds a file name and a line to errors in a cluster or a scheduler configuration, if that text is one of the
 * program's files.
 */

import { FileError } from '../../sim/file-error.ts';
import { host } from '../../sim/host.ts';
import { micros } from '../../sim/time.ts';
import { ClusterFileError } from '../export/cluster-file.ts';
import { PasteError } from '../export/pasted-yaml.ts';
import type { ComparisonOptions } from './comparison.ts';
import { findErrorLine } from './configuration-line.ts';
import { scheduleDay } from './one-day.ts';
import { Rule } from './rule.ts';

const fileOf = (text: unknown): string | undefined =>
  Object.entries(host.files ?? {}).find(([, each]) => each === text)?.[0];

/** Calls `read`. If `text` is one of the program's files, rethrows an error as a FileError. */
export function withFileErrors<T>(text: string, read: () => T): T {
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

/** Creates a rule and starts a scheduler with it, to reveal errors such as a plugin that doesn't exist. */
async function createCheckedRule(scheduler: ComparisonOptions['scheduler'], profile?: string): Promise<Rule> {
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
  const errorFor = (config: string): Promise<string | undefined> =>
    createCheckedRule({ ...scheduler, config }).then(
      () => undefined,
      (error) => error?.message,
    );
  try {
    return await createCheckedRule(scheduler, profile);
  } catch (error) {
    if (error instanceof PasteError) throw new FileError(file, error.line, error.message);
    // If a valid configuration fails the same way, the reader's plugin is the cause. The first day will
    // report that error, with the plugin's line.
    if (!(error instanceof Error) || error.message === (await errorFor(ONE_PROFILE)))
      return new Rule(scheduler, profile);
    const line = await findErrorLine(`${scheduler.config}`, error.message, errorFor);
    throw new FileError(file, line, error.message);
  }
}

/**
 * A minimal valid configuration. It differs from the default, so that `createCheckedRule` starts a scheduler.
 */
const ONE_PROFILE =
  '{ apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration, profiles: [{ schedulerName: a }] }';
