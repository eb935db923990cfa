/**
 * Validates the Pod annotations that Kubernetes itself reads.
 * Source: pkg/apis/core/validation/validation.go `ValidatePodSpecificAnnotations`, `validateSeccompAnnotationsAndFields`,
 * `validateAppArmorAnnotationsAndFieldsMatchOnCreate`.
 */

import { goQuote } from '../../api/encoding/go-quote.ts';
import type { Pod, PodSpec, Toleration } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import type { ErrorList } from '../../api/validation/field-errors.ts';
import { localPathErrors } from '../../api/validation/names.ts';
import { parseAnnotationList } from './annotated-lists.ts';
import type { Check } from './checks.ts';
import { validateTolerations } from './pods/tolerations.ts';
import { visitContainers } from './pods/visit-containers.ts';

const SECCOMP_POD = 'seccomp.security.alpha.kubernetes.io/pod';
const SECCOMP_CONTAINER = 'container.seccomp.security.alpha.kubernetes.io/';
const APP_ARMOR = 'container.apparmor.security.beta.kubernetes.io/';
const MIRROR = 'kubernetes.io/config.mirror';
const DELETION_COST = 'controller.kubernetes.io/pod-deletion-cost';
const TOLERATIONS = 'scheduler.alpha.kubernetes.io/tolerations';
const LOCALHOST = 'localhost/';

export function validatePodAnnotations(
  { metadata, spec }: DeepReadonly<Pod>,
  errors: ErrorList,
  field = 'metadata.annotations',
): void {
  const annotations = Object.entries(metadata.annotations ?? {});
  for (const [key, value] of annotations) {
    if (key === MIRROR && !spec.nodeName)
      errors.invalid(`${field}[${key}]`, value, 'must set spec.nodeName if mirror pod annotation is set');
    if (key === TOLERATIONS)
      validateTolerations(
        parseAnnotationList<Toleration>(metadata, key, 'Toleration', field, errors),
        `${field}.${key}`,
        errors,
      );
    if (key === DELETION_COST && !isDeletionCost(value))
      errors.invalid(`${field}[${key}]`, value, 'must be a 32bit integer');
  }
  for (const [key, value] of annotations) {
    if (key === SECCOMP_POD || key.startsWith(SECCOMP_CONTAINER))
      validateSeccompProfile(value, `${field}.${key}`, errors);
  }
  for (const [key, value] of annotations) {
    if (!key.startsWith(APP_ARMOR)) continue;
    const name = key.slice(APP_ARMOR.length);
    if (!hasContainer(spec, name)) errors.invalid(`${field}[${key}]`, name, 'container not found');
    if (value !== '' && value !== 'runtime/default' && value !== 'unconfined' && !value.startsWith(LOCALHOST))
      errors.invalid(`${field}[${key}]`, value, `invalid AppArmor profile name: ${goQuote(value)}`);
  }
}

/** Rejects changes to annotations that are immutable. Source: `ValidatePodSpecificAnnotationUpdates`. */
export function validateAnnotationsUpdate(
  pod: DeepReadonly<Pod>,
  old: DeepReadonly<Pod>,
  errors: ErrorList,
): void {
  const [now, before] = [pod.metadata.annotations ?? {}, old.metadata.annotations ?? {}];
  const refuse = (key: string, what: string): void => {
    const field = `metadata.annotations[${key}]`;
    if (key.startsWith(APP_ARMOR)) errors.forbidden(field, `may not ${what} AppArmor annotations`);
    if (key === MIRROR) errors.forbidden(field, `may not ${what} mirror pod annotation`);
  };
  for (const key of Object.keys(before)) if (now[key] !== before[key]) refuse(key, 'remove or update');
  for (const key of Object.keys(now)) if (before[key] === undefined) refuse(key, 'add');
  validatePodAnnotations(pod, errors);
}

function isDeletionCost(value: string): boolean {
  if (!/^(?:0|-?[1-9]\d*)$/.test(value)) return false;
  return Number(value) >= -2_147_483_648 && Number(value) <= 2_147_483_647;
}

const validateSeccompProfile: Check<string> = (value, field, errors) => {
  if (['runtime/default', 'docker/default', 'unconfined'].includes(value)) return;
  if (value.startsWith(LOCALHOST)) {
    const path = value.slice(LOCALHOST.length);
    errors.allInvalid(field, path, localPathErrors(path));
  } else errors.invalid(field, value, 'must be a valid seccomp profile');
};

function hasContainer(spec: DeepReadonly<PodSpec>, name: string): boolean {
  let found = false;
  visitContainers(spec, (container) => {
    found ||= container.name === name;
  });
  return found;
}

/** Checks that seccomp and AppArmor annotations agree with the fields that replace them. */
export function validateAnnotationsMatch({ metadata, spec }: DeepReadonly<Pod>, errors: ErrorList): void {
  const annotations = metadata.annotations ?? {};
  const checkMatch = (
    what: 'seccomp' | 'apparmor',
    annotation: string | undefined,
    profile: { readonly type?: string; readonly localhostProfile?: string } | undefined,
    field: string,
  ): void => {
    if (annotation === undefined || !profile) return;
    const { type, localhostProfile } = profile;
    const fits: Readonly<Record<string, boolean>> = {
      Unconfined: annotation === 'unconfined',
      RuntimeDefault:
        annotation === 'runtime/default' || (what === 'seccomp' && annotation === 'docker/default'),
      Localhost: annotation.startsWith(LOCALHOST),
    };
    if (fits[type ?? ''] === false)
      errors.forbidden(`${field}.type`, `${what} type in annotation and field must match`);
    else if (type === 'Localhost' && annotation.slice(LOCALHOST.length) !== localhostProfile)
      errors.forbidden(`${field}.localhostProfile`, `${what} profile in annotation and field must match`);
  };
  const pod = spec.securityContext;
  checkMatch('seccomp', annotations[SECCOMP_POD], pod?.seccompProfile, 'spec.securityContext.seccompProfile');
  visitContainers(spec, ({ name, securityContext: context }, path) => {
    const field = `${path}.securityContext.seccompProfile`;
    checkMatch('seccomp', annotations[SECCOMP_CONTAINER + name], context?.seccompProfile, field);
  });
  if (spec.os?.name === 'windows') return;
  visitContainers(spec, ({ name, securityContext: context }, path) => {
    const profile = context?.appArmorProfile ?? pod?.appArmorProfile;
    checkMatch('apparmor', annotations[APP_ARMOR + name], profile, `${path}.securityContext.appArmorProfile`);
  });
}
