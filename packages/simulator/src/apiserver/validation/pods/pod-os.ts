/**
 * Rejects fields that don't apply to the Pod's operating system.
 * Source: validation.go `validateOS`, `validateLinux`, `validateWindows`.
 */

import type { PodSpec } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { visitContainers } from './visit-containers.ts';

/** The fields that a Windows Pod can't set, relative to `spec`, in the order that errors are reported. */
const notForWindows = [
  ...['securityContext.appArmorProfile', 'securityContext.seLinuxOptions', 'hostUsers', 'hostPID', 'hostIPC'],
  ...['securityContext.seccompProfile', 'securityContext.fsGroup', 'securityContext.fsGroupChangePolicy'],
  ...['securityContext.sysctls', 'shareProcessNamespace', 'securityContext.runAsUser'],
  ...['securityContext.runAsGroup', 'securityContext.supplementalGroups'],
  ...['securityContext.supplementalGroupsPolicy', 'securityContext.seLinuxChangePolicy'],
];
const notForWindowsContainers = [
  ...['appArmorProfile', 'seLinuxOptions', 'seccompProfile', 'capabilities', 'readOnlyRootFilesystem'],
  ...['privileged', 'allowPrivilegeEscalation', 'procMount', 'runAsUser', 'runAsGroup'],
];

export function validateOs(spec: DeepReadonly<PodSpec>, errors: ErrorList): void {
  if (!spec.os) return;
  if (!spec.os.name) errors.required('spec.os.name');
  else if (spec.os.name === 'linux') validateLinux(spec, errors);
  else if (spec.os.name === 'windows') validateWindows(spec, errors);
  else errors.notSupported('spec.os', spec.os.name, ['linux', 'windows']);
}

function validateLinux(spec: DeepReadonly<PodSpec>, errors: ErrorList): void {
  const why = 'windows options cannot be set for a linux pod';
  if (spec.securityContext?.windowsOptions) errors.forbidden('spec.securityContext.windowsOptions', why);
  visitContainers(spec, ({ securityContext }, path) => {
    if (securityContext?.windowsOptions) errors.forbidden(`${path}.securityContext.windowsOptions`, why);
  });
}

function validateWindows(spec: DeepReadonly<PodSpec>, errors: ErrorList): void {
  const why = 'cannot be set for a windows pod';
  const isSet = (owner: unknown, key: string): boolean => {
    const value = (owner as Record<string, unknown> | undefined)?.[key];
    // For `hostPID` and `hostIPC`, false counts as not set.
    return value !== undefined && !(value === false && (key === 'hostPID' || key === 'hostIPC'));
  };
  for (const path of notForWindows) {
    const [key = '', below] = path.split('.');
    if (below === undefined ? isSet(spec, key) : isSet(spec.securityContext, below))
      errors.forbidden(`spec.${path}`, why);
  }
  visitContainers(spec, ({ securityContext }, path) => {
    for (const key of notForWindowsContainers)
      if (isSet(securityContext, key)) errors.forbidden(`${path}.securityContext.${key}`, why);
  });
}
