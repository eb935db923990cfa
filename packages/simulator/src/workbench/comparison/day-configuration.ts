/**
 * Loads a scheduler configuration like kube-scheduler, but tolerates errors in settings that a comparison
 * ignores.
 */
import { readYaml } from '../../api/go-yaml/read-yaml.ts';
import { isJsonObject } from '../../api/object.ts';
import { loadConfiguration } from '../../scheduler/configuration/configuration.ts';
import { loadConfigurationText } from '../../scheduler/configuration/configuration-text.ts';
import type {
  CompleteConfiguration,
  SchedulerConfiguration,
} from '../../scheduler/configuration/scheduler-configuration.ts';
import { extractConfiguration } from './configuration.ts';

/** The settings that don't affect where a Pod goes. The two addresses only exist in versions before v1. */
const UNUSED = [
  'clientConnection',
  'delayCacheUntilActive',
  'enableContentionProfiling',
  'enableProfiling',
  'healthzBindAddress',
  'leaderElection',
  'metricsBindAddress',
  'parallelism',
];

interface DayConfiguration {
  readonly config: SchedulerConfiguration | null | undefined;
  readonly complete: CompleteConfiguration;
  /**
   * kube-scheduler's error, if it rejects one of the `UNUSED` settings. They're then removed from `config`.
   */
  readonly refusal?: string;
}

/**
 * Parses and validates a configuration. Throws kube-scheduler's error unless it's about an `UNUSED` setting.
 */
export function loadDayConfiguration(pasted: string | SchedulerConfiguration | undefined): DayConfiguration {
  const text = typeof pasted === 'string' ? extractConfiguration(pasted) : undefined;
  const { value, duplicates } = text === undefined ? { value: pasted, duplicates: [] } : readYaml(text);
  const parsed = value as DayConfiguration['config'];
  try {
    return {
      config: parsed,
      complete: parsed && text ? loadConfigurationText(text) : loadConfiguration(parsed ?? {}),
    };
  } catch (error) {
    if (!isJsonObject(value) || duplicates.length > 0 || !UNUSED.some((key) => key in value)) throw error;
    const config = Object.fromEntries(Object.entries(value).filter(([key]) => !UNUSED.includes(key)));
    const complete = text ? loadConfigurationText(JSON.stringify(config)) : loadConfiguration(config);
    return { config, complete, refusal: (error as Error).message };
  }
}
