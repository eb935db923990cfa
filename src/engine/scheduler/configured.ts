/** Reads a scheduler's configuration and sets up its extenders. Most runs have neither. */
import type { Simulation } from '../sim/simulation.ts';
import { loadConfiguration } from './configuration/configuration.ts';
import type {
  CompleteConfiguration,
  SchedulerConfiguration,
} from './configuration/scheduler-configuration.ts';
import type { Extenders } from './extenders.ts';

export async function configured(
  sim: Simulation,
  config: string | SchedulerConfiguration,
): Promise<[CompleteConfiguration, Extenders?]> {
  const configuration =
    typeof config === 'string'
      ? (await sim.load(() => import('./configuration/configuration-text.ts'))).loadConfigurationText(config)
      : loadConfiguration(config);
  if (!configuration.extenders?.length) return [configuration];
  const { Extenders } = await sim.load(() => import('./extenders.ts'));
  const extenders = new Extenders(configuration.extenders);
  return [extenders.adapt(configuration), extenders];
}
