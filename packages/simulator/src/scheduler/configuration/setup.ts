/** The settings from the scheduler's configuration. Source: apis/config/v1/defaults.go, 1.36.4. */
import { defaultProfiles, type MakeProfiles } from '../framework/profile.ts';

export interface SchedulerSetup {
  readonly percentageOfNodesToScore: number;
  readonly podInitialBackoffSeconds: number;
  readonly podMaxBackoffSeconds: number;
  readonly makeProfiles: MakeProfiles;
}

/** The settings for a scheduler that has no configuration. */
export const defaultSetup: SchedulerSetup = {
  percentageOfNodesToScore: 0,
  podInitialBackoffSeconds: 1,
  podMaxBackoffSeconds: 10,
  makeProfiles: defaultProfiles,
};
