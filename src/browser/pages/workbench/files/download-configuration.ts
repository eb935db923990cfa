/** The scheduler.yaml of steps 13 and 14, as a file for a real kube-scheduler. */

import { toYaml } from '../../../../engine/api/encoding/yaml.ts';
import { readYaml } from '../../../../engine/api/go-yaml/read-yaml.ts';
import type { SchedulerConfiguration } from '../../../../engine/scheduler/configuration/scheduler-configuration.ts';
import { configurationIn, withoutPlugins } from '../../../../engine/workbench/comparison/configuration.ts';
import { fileIn } from '../../../../runtime/card-text.ts';

export const CONFIGURATION_FILE = 'scheduler-config.yaml';

/**
 * Undefined if the reader hasn't changed the book's. If the program tries one profile on all Pods, it's the only one.
 * Throws if the file isn't YAML.
 * @param hasPlugin the reader's plugin goes along, so its settings stay
 */
export function configurationOf(text: string, original: string, hasPlugin: boolean): string | undefined {
  const [own, books] = [text, original].map(
    (each) =>
      readYaml(configurationIn(fileIn(each, 'scheduler.yaml') ?? '')).value as SchedulerConfiguration | null,
  );
  if (!own || toYaml(own) === toYaml(books)) return undefined;
  const name = /^\s*profile: ['"](.+)['"],$/m.exec(fileIn(text) ?? '')?.[1];
  const tried = name && own.profiles?.find(({ schedulerName }) => schedulerName === name);
  const configuration = tried
    ? { ...own, profiles: [{ ...tried, schedulerName: 'default-scheduler' }] }
    : own;
  return toYaml(withoutPlugins(configuration, hasPlugin ? [] : ['Yours']));
}
