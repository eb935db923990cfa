/** Loads a reader's configuration as kube-scheduler does, but doesn't stop for a setting that a day doesn't use. */
import { readYaml } from '../../api/go-yaml/read-yaml.ts';
import { isJsonObject } from '../../api/object.ts';
import { loadConfiguration } from '../../scheduler/configuration/configuration.ts';
import { loadConfigurationText } from '../../scheduler/configuration/configuration-text.ts';
import type {
  CompleteConfiguration,
  SchedulerConfiguration,
} from '../../scheduler/configuration/scheduler-configuration.ts';
import { configurationIn } from './configuration.ts';

/** These don't decide where a Pod goes. The two addresses are from versions before v1. */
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
  /** kube-scheduler's message about the unused settings, which `config` then lacks. */
  readonly refusal?: string;
}

/** Throws an Error with kube-scheduler's message if the rest is invalid. */
export function loadForDay(pasted: string | SchedulerConfiguration | undefined): DayConfiguration {
  const text = typeof pasted === 'string' ? configurationIn(pasted) : undefined;
  const { value, duplicates } = text === undefined ? { value: pasted, duplicates: [] } : readYaml(text);
  const given = value as DayConfiguration['config'];
  try {
    return {
      config: given,
      complete: given && text ? loadConfigurationText(text) : loadConfiguration(given ?? {}),
    };
  } catch (error) {
    if (!isJsonObject(value) || duplicates.length > 0 || !UNUSED.some((key) => key in value)) throw error;
    const config = Object.fromEntries(Object.entries(value).filter(([key]) => !UNUSED.includes(key)));
    const complete = text ? loadConfigurationText(JSON.stringify(config)) : loadConfiguration(config);
    return { config, complete, refusal: (error as Error).message };
  }
}
