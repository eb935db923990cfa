/**
 * Translates the `securityContext` of a Pod and its container for the runtime. If both set a field, the container's
 * value wins. These functions are pure.
 * Source: pkg/kubelet/kuberuntime/security_context.go, pkg/securitycontext/util.go, 1.36.4.
 */

import type { LinuxContainerSecurityContext } from '../../api/types/cri-v1.ts';
import type { ReadonlyContainer, ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';

export function securityContextOf(
  pod: ReadonlyPod,
  container: ReadonlyContainer,
): Partial<LinuxContainerSecurityContext> {
  const { fsGroup, supplementalGroups = [], ...podContext } = pod.spec.securityContext ?? {};
  const { capabilities, readOnlyRootFilesystem, allowPrivilegeEscalation, ...containerContext } =
    container.securityContext ?? {};
  const runAsUser = containerContext.runAsUser ?? podContext.runAsUser;
  const runAsGroup = containerContext.runAsGroup ?? podContext.runAsGroup;
  const seccompProfile = containerContext.seccompProfile ?? podContext.seccompProfile;
  const appArmor = containerContext.appArmorProfile ?? podContext.appArmorProfile;
  const selinuxOptions = containerContext.seLinuxOptions ?? podContext.seLinuxOptions;
  const groups = [...(fsGroup === undefined ? [] : [fsGroup]), ...supplementalGroups].map(String);
  return {
    ...(capabilities && {
      capabilities: {
        addCapabilities: [...(capabilities.add ?? [])],
        dropCapabilities: [...(capabilities.drop ?? [])],
      },
    }),
    ...(runAsUser !== undefined && { runAsUser: { value: String(runAsUser) } }),
    ...(runAsGroup !== undefined && { runAsGroup: { value: String(runAsGroup) } }),
    ...(groups.length > 0 && { supplementalGroups: groups }),
    ...(readOnlyRootFilesystem && { readonlyRootfs: true }),
    ...(allowPrivilegeEscalation === false && { noNewPrivs: true }),
    ...(seccompProfile && {
      seccomp: {
        profileType: seccompProfile.type,
        ...(seccompProfile.localhostProfile && {
          localhostRef: `/var/lib/kubelet/seccomp/${seccompProfile.localhostProfile}`,
        }),
      },
    }),
    ...(appArmor && {
      apparmor: {
        profileType: appArmor.type,
        ...(appArmor.localhostProfile && { localhostRef: appArmor.localhostProfile }),
      },
    }),
    ...(selinuxOptions && { selinuxOptions }),
    ...(containerContext.privileged && { privileged: true }),
    ...(containerContext.procMount === 'Unmasked' && { maskedPaths: [], readonlyPaths: [] }),
  };
}
