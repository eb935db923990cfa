/** Loads a scheduler's configuration and sets up its extenders. This module is loaded on demand. */
import type { Simulation } from '../../sim/simulation.ts';
import type { Extenders } from '../extenders/extenders.ts';
import { loadConfiguration } from './configuration.ts';
import { makeProfiles } from './configured-profiles.ts';
import type { CompleteConfiguration, SchedulerConfiguration } from './scheduler-configuration.ts';
import type { SchedulerSetup } from './setup.ts';

export async function loadSchedulerSetup(
  sim: Simulation,
  config: string | SchedulerConfiguration,
): Promise<[SchedulerSetup, Extenders?]> {
  const configuration =
    typeof config === 'string'
      ? (await sim.load(() => import('./configuration-text.ts'))).loadConfigurationText(config)
      : loadConfiguration(config);
  if (!configuration.extenders?.length) return [setupOf(configuration)];
  const { Extenders } = await sim.load(() => import('../extenders/extenders.ts'));
  const extenders = new Extenders(configuration.extenders);
  return [setupOf(extenders.adapt(configuration)), extenders];
}

const setupOf = (configuration: CompleteConfiguration): SchedulerSetup => ({
  ...configuration,
  makeProfiles: (...args) => makeProfiles(configuration, ...args),
});
