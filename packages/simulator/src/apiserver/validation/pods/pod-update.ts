/** Validates an update of a Pod. Source: pkg/apis/core/validation/validation.go `ValidatePodUpdate`. */

import type {
  NodeSelectorTerm,
  Pod,
  PodSchedulingGate,
  PodSpec,
  Toleration,
} from '../../../api/generated/core-v1.ts';
import { type DeepReadonly, deepCopy, deepEqual } from '../../../api/object.ts';
import { semanticEqual } from '../../../api/semantic-equal.ts';
import type { ReasonCause } from '../../../api/status.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { goStruct } from '../../decoding/go-struct.ts';
import { validateAnnotationsUpdate } from '../annotations.ts';
import { eachItem } from '../checks.ts';
import { restoreEmptyCollections, structDiff } from '../struct-diff.ts';
import { validatePodState } from './pod.ts';
import { validateTolerations } from './tolerations.ts';

const INT32_MAX = 2_147_483_647;
const MUTABLE_FIELDS =
  'pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)';

/**
 * Validates an update, which may only change a few fields. `sent` is the Pod as the client sent it, so that
 * the diff in the error can show its empty lists.
 */
export function validatePodUpdate(
  pod: DeepReadonly<Pod>,
  old: DeepReadonly<Pod>,
  sent?: unknown,
): ReasonCause[] {
  const errors = validatePodState(pod);
  validateAnnotationsUpdate(pod, old, errors);
  for (const part of ['containers', 'initContainers'] as const) {
    if ((pod.spec[part]?.length ?? 0) === (old.spec[part]?.length ?? 0)) continue;
    errors.forbidden(`spec.${part}`, `pod updates may not add or remove containers`);
    return errors.causes;
  }
  for (const part of ['containers', 'initContainers'] as const) {
    eachItem(pod.spec[part], `spec.${part}`, ({ image = '' }, at) => {
      if (!image) errors.required(`${at}.image`);
      else if (image !== image.trim()) {
        errors.invalid(`${at}.image`, image, 'must not have leading or trailing whitespace');
      }
    });
  }
  const { activeDeadlineSeconds: deadline } = pod.spec;
  if (!validateDeadlineUpdate(deadline, old.spec.activeDeadlineSeconds, errors)) return errors.causes;
  validateTolerationsUpdate(pod.spec.tolerations ?? [], old.spec.tolerations ?? [], errors);
  validateGatesUpdate(pod.spec.schedulingGates ?? [], old.spec.schedulingGates ?? [], errors);
  if (semanticEqual(pod.spec, old.spec)) return errors.causes;
  const comparable = resetMutableFields(pod, old);
  if (old.spec.schedulingGates?.length) allowGatedPodChanges(comparable, old.spec, errors);
  if (semanticEqual(comparable, old.spec)) return errors.causes;
  // The real server rebuilds these lists before comparing, so its diff doesn't show that they were sent
  // empty.
  const rebuilt = { initContainers: undefined, tolerations: undefined, schedulingGates: undefined };
  const sentSpec = { ...(sent as Partial<Pod> | undefined)?.spec, ...rebuilt };
  const diff = structDiff('PodSpec', old.spec, restoreEmptyCollections(comparable, sentSpec));
  errors.forbidden('spec', `${MUTABLE_FIELDS}\n${diff}`);
  return errors.causes;
}

/** Copies the new spec, and resets the fields that may change to their old values. */
function resetMutableFields(pod: DeepReadonly<Pod>, { spec: old }: DeepReadonly<Pod>): PodSpec {
  const spec = deepCopy<PodSpec>(pod.spec);
  for (const part of ['containers', 'initContainers'] as const) {
    spec[part]?.forEach((container, i) => {
      const image = old[part]?.[i]?.image;
      if (image !== undefined) container.image = image;
    });
  }
  for (const key of ['activeDeadlineSeconds', 'tolerations', 'schedulingGates'] as const) {
    delete spec[key];
    if (old[key] !== undefined) Object.assign(spec, { [key]: old[key] });
  }
  return spec;
}

/** Checks that `activeDeadlineSeconds` isn't raised or removed. Returns false if validation should stop. */
function validateDeadlineUpdate(
  now: number | undefined,
  before: number | undefined,
  errors: ErrorList,
): boolean {
  const field = 'spec.activeDeadlineSeconds';
  if (now === undefined) {
    if (before !== undefined)
      errors.invalid(field, null, 'must not update from a positive integer to nil value');
  } else if (now < 0 || now > INT32_MAX) {
    errors.range(field, now, 0, INT32_MAX);
    return false;
  } else if (before !== undefined && now > before) {
    errors.invalid(field, now, 'must be less than or equal to previous value');
    return false;
  }
  return true;
}

/** Checks that an update only adds tolerations, or changes the `tolerationSeconds` of existing ones. */
function validateTolerationsUpdate(
  now: readonly DeepReadonly<Toleration>[],
  before: readonly DeepReadonly<Toleration>[],
  errors: ErrorList,
): void {
  const hasAllOld = before.every((old) =>
    now.some((each) => deepEqual({ ...each, tolerationSeconds: 0 }, { ...old, tolerationSeconds: 0 })),
  );
  // The real server reports the errors in tolerations a second time here.
  if (hasAllOld) validateTolerations(now, 'spec.tolerations', errors);
  else
    errors.forbidden(
      'spec.tolerations',
      'existing toleration can not be modified except its tolerationSeconds',
    );
}

/** Rejects new scheduling gates, because an update may only remove them. */
function validateGatesUpdate(
  now: readonly DeepReadonly<PodSchedulingGate>[],
  before: readonly DeepReadonly<PodSchedulingGate>[],
  errors: ErrorList,
): void {
  eachItem(now, 'spec.schedulingGates', ({ name }, at) => {
    if (before.some((old) => old.name === name)) return;
    const why = `only deletion is allowed, but found new scheduling gate '${name}'`;
    errors.forbidden(`${at}.name`, why);
  });
}

/**
 * Checks that an update of a Pod with scheduling gates only narrows its node selector and node affinity.
 * Resets both to their old values in `comparable`, so that the caller's comparison ignores them.
 */
function allowGatedPodChanges(comparable: PodSpec, old: DeepReadonly<PodSpec>, errors: ErrorList): void {
  const { nodeSelector = {}, affinity } = comparable;
  if (Object.entries(old.nodeSelector ?? {}).some(([key, value]) => nodeSelector[key] !== value)) {
    const why = 'only additions to spec.nodeSelector are allowed (no mutations or deletions)';
    errors.invalid('spec.nodeSelector', nodeSelector, why);
  }
  assignOrDelete(comparable, 'nodeSelector', old.nodeSelector);
  const [now, before] = [affinity?.nodeAffinity, old.affinity?.nodeAffinity];
  if (deepEqual(now, before)) return;
  validateNodeAffinityUpdate(
    now?.[REQUIRED]?.nodeSelectorTerms,
    before?.[REQUIRED]?.nodeSelectorTerms,
    errors,
  );
  const rest = { ...affinity };
  delete rest.nodeAffinity;
  const restored = { ...rest, ...(before && { nodeAffinity: before }) };
  assignOrDelete(
    comparable,
    'affinity',
    !old.affinity && Object.keys(restored).length === 0 ? undefined : restored,
  );
}

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';

type Terms = readonly DeepReadonly<NodeSelectorTerm>[] | undefined;

function validateNodeAffinityUpdate(now: Terms, before: Terms, errors: ErrorList): void {
  if (!before?.length) return;
  const field = `spec.affinity.nodeAffinity.${REQUIRED}.nodeSelectorTerms`;
  if (now?.length !== before.length) {
    const why = 'no additions/deletions to non-empty NodeSelectorTerms list are allowed';
    return errors.invalid(field, (now ?? []).map(internalTerm), why);
  }
  now.forEach((term, i) => {
    const old = before[i];
    const onlyAdds = (['matchExpressions', 'matchFields'] as const).every((part) =>
      (old?.[part] ?? []).every((requirement, j) => deepEqual(term[part]?.[j], requirement)),
    );
    const empty = !old?.matchExpressions?.length && !old?.matchFields?.length;
    if (onlyAdds && !empty) return;
    errors.invalid(
      `${field}[${i}]`,
      internalTerm(term),
      'only additions are allowed (no mutations or deletions)',
    );
  });
}

const internalTerm = (term: unknown): unknown => goStruct('NodeSelectorTerm', term);

function assignOrDelete(spec: PodSpec, key: 'nodeSelector' | 'affinity', value: unknown): void {
  if (value === undefined) delete spec[key];
  else Object.assign(spec, { [key]: value });
}
