/** The arguments of system calls that are only different if a Pod sets limits, capabilities or a program. */
import { everyCapability } from '../linux/credentials.ts';
import { cgroupSettings } from './cgroup-settings.ts';
import type { OciSpec } from './oci-spec.ts';
import type { CallDetails } from './system-calls.ts';

/** @param executable where the init process has found the program */
export function callDetails({ process: { capabilities }, linux }: OciSpec, executable?: string): CallDetails {
  return {
    settings: cgroupSettings(linux.resources),
    dropped: everyCapability.filter((name) => !capabilities.bounding?.includes(name)),
    ...(executable && { executable }),
  };
}
