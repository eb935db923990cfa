/** Converts the scheduler.yaml of the Filter and Score workbenches into a file for a real kube-scheduler. */

import { toYaml } from '@one-pod/simulator/api/encoding/yaml.ts';
import { readYaml } from '@one-pod/simulator/api/go-yaml/read-yaml.ts';
import type { SchedulerConfiguration } from '@one-pod/simulator/internal/scheduler/configuration/scheduler-configuration.ts';
import {
  extractConfiguration,
  withoutPlugins,
} from '@one-pod/simulator/workbench/comparison/configuration.ts';
import { fileIn } from '../../../../runtime/card-text.ts';

export const CONFIGURATION_FILE = 'scheduler-config.yaml';

/**
 * Returns the reader's scheduler configuration as YAML, or undefined if it equals the book's. If the program
 * uses one profile for all Pods, the other profiles are dropped. Throws if the file isn't valid YAML.
 * @param hasPlugin Whether the reader's plugin is downloaded too. If not, its settings are removed.
 */
export function configurationOf(text: string, original: string, hasPlugin: boolean): string | undefined {
  const [edited, bookConfiguration] = [text, original].map(
    (each) =>
      readYaml(extractConfiguration(fileIn(each, 'scheduler.yaml') ?? ''))
        .value as SchedulerConfiguration | null,
  );
  if (!edited || toYaml(edited) === toYaml(bookConfiguration)) return undefined;
  const name = /^\s*profile: ['"](.+)['"],$/m.exec(fileIn(text) ?? '')?.[1];
  const tried = name && edited.profiles?.find(({ schedulerName }) => schedulerName === name);
  const configuration = tried
    ? { ...edited, profiles: [{ ...tried, schedulerName: 'default-scheduler' }] }
    : edited;
  return toYaml(withoutPlugins(configuration, hasPlugin ? [] : ['Yours']));
}
