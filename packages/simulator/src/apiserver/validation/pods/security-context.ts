/**
 * Validates the security contexts of Pods and containers.
 * Source: pkg/apis/core/validation/validation.go `ValidateSecurityContext`.
 */

import type {
  AppArmorProfile,
  PodSpec,
  SeccompProfile,
  SecurityContext,
  Sysctl,
  WindowsSecurityContextOptions,
} from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsSubdomainErrors, localPathErrors } from '../../../api/validation/names.ts';
import { goStruct } from '../../decoding/go-struct.ts';
import { type Check, eachItem } from '../checks.ts';
import { visitContainers } from './visit-containers.ts';
import { validateRunAsUserName } from './windows-user-name.ts';

const INT32_MAX = 2_147_483_647;
const SYSCTL_CHARACTERS_MAX = 253;
const PROFILE_PATH_BYTES_MAX = 4_095;
const CREDENTIAL_SPEC_BYTES_MAX = 65_536;
const sysctlName = '^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$';
/** Matches the sysctls that belong to the IPC namespace. */
const ipcSysctl = /^(?:kernel\.(?:sem|shm(?:all|max|mni|_rmid_forced)?|msg(?:max|mnb|mni)?)$|fs\.mqueue\.)/;
const seccompTypes = ['Localhost', 'RuntimeDefault', 'Unconfined'];

export function validatePodSecurityContext(spec: DeepReadonly<PodSpec>, errors: ErrorList): void {
  const { hostPID, shareProcessNamespace } = spec;
  const context = spec.securityContext ?? {};
  const at = 'spec.securityContext';
  for (const key of ['fsGroup', 'runAsUser', 'runAsGroup'] as const) {
    const id = context[key];
    if (id !== undefined) errors.range(`${at}.${key}`, id, 0, INT32_MAX);
  }
  eachItem(context.supplementalGroups, `${at}.supplementalGroups`, (group, path) =>
    errors.range(path, group, 0, INT32_MAX),
  );
  if (hostPID && shareProcessNamespace) {
    const why = 'ShareProcessNamespace and HostPID cannot both be enabled';
    errors.invalid(`${at}.shareProcessNamespace`, true, why);
  }
  validateSysctls(context.sysctls ?? [], spec, `${at}.sysctls`, errors);
  errors.oneOf(`${at}.fsGroupChangePolicy`, context.fsGroupChangePolicy, ['Always', 'OnRootMismatch']);
  validateSeccomp(context.seccompProfile, `${at}.seccompProfile`, errors);
  validateWindowsOptions(context.windowsOptions, `${at}.windowsOptions`, errors);
  validateAppArmor(context.appArmorProfile, `${at}.appArmorProfile`, errors);
  errors.oneOf(`${at}.supplementalGroupsPolicy`, context.supplementalGroupsPolicy, ['Merge', 'Strict']);
  // The other SELinux change policy, `MountOption`, needs a feature gate that's off.
  errors.oneOf(`${at}.seLinuxChangePolicy`, context.seLinuxChangePolicy, ['Recursive']);
}

export function validateSecurityContext(
  context: DeepReadonly<SecurityContext> | undefined,
  field: string,
  { hostUsers = true }: DeepReadonly<PodSpec>,
  errors: ErrorList,
): void {
  if (!context) return;
  for (const key of ['runAsUser', 'runAsGroup'] as const) {
    const id = context[key];
    if (id !== undefined) errors.range(`${field}.${key}`, id, 0, INT32_MAX);
  }
  errors.oneOf(`${field}.procMount`, context.procMount, ['Default', 'Unmasked']);
  if (hostUsers && context.procMount === 'Unmasked')
    errors.invalid(`${field}.procMount`, 'Unmasked', '`hostUsers` must be false to use `Unmasked`');
  validateSeccomp(context.seccompProfile, `${field}.seccompProfile`, errors);
  if (context.allowPrivilegeEscalation === false) {
    const refuse = (what: string): void =>
      errors.invalid(
        field,
        goStruct('SecurityContext', context),
        `cannot set \`allowPrivilegeEscalation\` to false and ${what}`,
      );
    if (context.privileged) refuse('`privileged` to true');
    for (const capability of context.capabilities?.add ?? [])
      if (capability === 'CAP_SYS_ADMIN') refuse('`capabilities.Add` CAP_SYS_ADMIN');
  }
  validateWindowsOptions(context.windowsOptions, `${field}.windowsOptions`, errors);
  validateAppArmor(context.appArmorProfile, `${field}.appArmorProfile`, errors);
}

function validateSysctls(
  sysctls: readonly DeepReadonly<Sysctl>[],
  { hostNetwork, hostIPC }: DeepReadonly<PodSpec>,
  field: string,
  errors: ErrorList,
): void {
  const names = new Set<string>();
  eachItem(sysctls, field, ({ name = '' }, path) => {
    const at = `${path}.name`;
    if (name === '') errors.required(at);
    else if (name.length > SYSCTL_CHARACTERS_MAX || !new RegExp(sysctlName).test(name)) {
      errors.invalid(
        at,
        name,
        `must have at most ${SYSCTL_CHARACTERS_MAX} characters and match regex ${sysctlName}`,
      );
    } else if (names.has(name)) errors.duplicate(at, name);
    const dotted = name.replaceAll('/', '.');
    if (hostNetwork && dotted.startsWith('net.'))
      errors.invalid(at, name, "may not be specified when 'hostNetwork' is true");
    else if (hostIPC && ipcSysctl.test(dotted))
      errors.invalid(at, name, "may not be specified when 'hostIPC' is true");
    names.add(name);
  });
}

const validateSeccomp: Check<SeccompProfile | undefined> = (profile, field, errors) => {
  if (!profile) return;
  const { type = '', localhostProfile } = profile;
  const at = `${field}.localhostProfile`;
  if (type === '') errors.required(`${field}.type`, 'type is required when seccompProfile is set');
  else errors.oneOf(`${field}.type`, type, seccompTypes);
  if (type === 'Localhost') {
    if (localhostProfile === undefined) errors.required(at, 'must be set when seccomp type is Localhost');
    else errors.allInvalid(at, localhostProfile, localPathErrors(localhostProfile));
  } else if (localhostProfile !== undefined) {
    const value = goStruct('SeccompProfile', profile);
    errors.invalid(at, value, 'can only be set when seccomp type is Localhost');
  }
};

const validateAppArmor: Check<AppArmorProfile | undefined> = (profile, field, errors) => {
  if (!profile) return;
  const { type = '', localhostProfile } = profile;
  const at = `${field}.localhostProfile`;
  const required = 'must be set when AppArmor type is Localhost';
  if (type === 'Localhost') {
    if (localhostProfile === undefined) return errors.required(at, required);
    if (localhostProfile !== localhostProfile.trim())
      errors.invalid(at, localhostProfile, 'must not be padded with whitespace');
    else if (localhostProfile === '') errors.required(at, required);
    if (localhostProfile.length > PROFILE_PATH_BYTES_MAX) errors.tooLong(at, PROFILE_PATH_BYTES_MAX);
  } else if (type === 'RuntimeDefault' || type === 'Unconfined') {
    if (localhostProfile !== undefined)
      errors.invalid(at, localhostProfile, 'can only be set when AppArmor type is Localhost');
  } else if (type === '') {
    errors.required(`${field}.type`, 'type is required when appArmorProfile is set');
  } else {
    errors.notSupported(`${field}.type`, type, seccompTypes);
  }
};

const validateWindowsOptions: Check<WindowsSecurityContextOptions | undefined> = (options, field, errors) => {
  const { gmsaCredentialSpecName: name, gmsaCredentialSpec: credentials, runAsUserName } = options ?? {};
  if (name !== undefined)
    errors.allInvalid(`${field}.gmsaCredentialSpecName`, name, dnsSubdomainErrors(name));
  if (credentials === '') {
    const why = 'gmsaCredentialSpec cannot be an empty string';
    errors.invalid(`${field}.gmsaCredentialSpec`, '', why);
  } else if ((credentials?.length ?? 0) > CREDENTIAL_SPEC_BYTES_MAX) {
    errors.invalid(
      `${field}.gmsaCredentialSpec`,
      credentials,
      'gmsaCredentialSpec size must be under 64 KiB',
    );
  }
  if (runAsUserName !== undefined) validateRunAsUserName(runAsUserName, `${field}.runAsUserName`, errors);
};

/**
 * Checks that all or none of a Windows Pod's containers are host processes, which also need `hostNetwork`.
 * Source: `validateWindowsHostProcessPod`.
 */
export function validateHostProcess(spec: DeepReadonly<PodSpec>, errors: ErrorList): void {
  const podValue = spec.securityContext?.windowsOptions?.hostProcess;
  let containerCount = 0;
  let hostProcesses = 0;
  visitContainers(spec, ({ securityContext }, path) => {
    const containerValue = securityContext?.windowsOptions?.hostProcess;
    containerCount++;
    if (podValue !== undefined && containerValue !== undefined && podValue !== containerValue) {
      const why = `pod hostProcess value must be identical if both are specified, was ${podValue}`;
      errors.invalid(`${path}.securityContext.windowsOptions.hostProcess`, containerValue, why);
    }
    if (containerValue ?? podValue) hostProcesses++;
  });
  if (hostProcesses === 0) return;
  if (hostProcesses !== containerCount) {
    const why =
      'If pod contains any hostProcess containers then all containers must be HostProcess containers';
    errors.invalid('spec', '', why);
  }
  if (!spec.hostNetwork) {
    const why = 'hostNetwork must be true if pod contains any hostProcess containers';
    errors.invalid('spec.hostNetwork', false, why);
  }
}
