/**
 * What `kubectl debug` changes in its container for `--profile` and `--custom`.
 * Source: k8s.io/kubectl/pkg/cmd/debug/profiles.go, and `applyCustomProfile` in debug.go.
 */

import type { Container, SecurityContext } from '../../api/generated/core-v1.ts';
import { DecodeError, decodeAs } from '../../api/go-json/go-decoder.ts';
import { goType } from '../../api/go-types/go-types.ts';
import { patchSchema } from '../../api/patch/patch-schema.ts';
import { applyStrategicMergePatch } from '../../api/patch/strategic-merge.ts';
import { CommandError } from '../errors/errors.ts';
import { parseDocuments } from '../resource/documents.ts';
import { readFileOrStdin } from '../resource/manifests.ts';
import type { Session } from '../session.ts';

/** Turns a container's security context into the one that it has with the profile. */
type Profile = (context: SecurityContext | undefined) => SecurityContext | undefined;

const addCapabilities = (context: SecurityContext | undefined, names: string[]): SecurityContext => ({
  ...context,
  capabilities: { ...context?.capabilities, add: [...(context?.capabilities?.add ?? []), ...names] },
});

export const profiles: Readonly<Record<string, Profile>> = {
  legacy: (context) => context,
  baseline: () => undefined,
  general: (context) => addCapabilities(context, ['SYS_PTRACE']),
  netadmin: (context) => addCapabilities(context, ['NET_ADMIN', 'NET_RAW']),
  sysadmin: (context) => ({ ...context, privileged: true }),
  restricted: () => ({
    capabilities: { drop: ['ALL'] },
    runAsNonRoot: true,
    allowPrivilegeEscalation: false,
    seccompProfile: { type: 'RuntimeDefault' },
  }),
};

/** Applies a profile to the debug container, and then the file in `--custom`, as a strategic merge patch. */
export function applyProfiles(
  session: Session,
  { securityContext: before, ...container }: Container,
  profile: string = session.flags.get('profile'),
): Container {
  const securityContext = profiles[profile]?.(before);
  return applyStrategicMergePatch(
    { ...container, ...(securityContext && { securityContext }) },
    { ...readCustomProfile(session), name: container.name },
    patchSchema('', 'Pod').below('spec').below('containers'),
  ) as Container;
}

/** Reads the file in `--custom`. Decoding it as a container drops its unknown and empty fields. */
function readCustomProfile(session: Session): Partial<Container> {
  const file = session.flags.get('custom');
  const [document = null] = file ? parseDocuments(file, readFileOrStdin(session, file)) : [];
  // kubectl's YAML reader accepts a number or a boolean as a variable's value.
  const fields: unknown = JSON.parse(JSON.stringify(document), (key, value) =>
    key === 'value' ? String(value ?? '') : value,
  );
  try {
    const custom = decodeAs(goType('core.Container'), fields, { ignoresCase: true }).value as Container;
    if (custom.name || custom.command || custom.image || custom.lifecycle || custom.volumeDevices)
      throw new CommandError(
        'name, command, image, lifecycle and volume devices are not modifiable via custom profile',
      );
    return custom;
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    throw new CommandError(
      `${file} does not contain a valid container spec: error unmarshaling JSON: while decoding JSON: ${error.message}`,
    );
  }
}

/** Warns if the Pod's user isn't root, and so can't use the debug container's added privileges. */
export function warnAboutUser(session: Session, { securityContext }: Container, podUser = 0): void {
  const { runAsUser, privileged, capabilities } = securityContext ?? {};
  if (podUser !== 0 && runAsUser !== 0 && (privileged || capabilities?.add))
    session.stderr +=
      'Warning: Non-root user is configured for the entire target Pod, and some capabilities granted by debug profile may not work. Please consider using "--custom" with a custom profile that specifies "securityContext.runAsUser: 0".\n';
}
