/** Validates updates of the `status` subresource. Source: pkg/apis/{apps,autoscaling,core,policy}/validation. */

import type { PersistentVolumeClaim, Service } from '../../api/generated/core-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import type { VolumeAttachment } from '../../api/types/storage-v1.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';
import { dnsSubdomainErrors, qualifiedNameErrors, regexError } from '../../api/validation/names.ts';
import { type Check, eachItem, requireUnique, type Validate } from './checks.ts';
import { addressErrors } from './networking/ip-addresses.ts';
import { validateClaimStatus } from './storage/volume-claim-status.ts';

interface Condition {
  readonly type?: string;
  readonly status?: string;
  readonly observedGeneration?: number;
  readonly lastTransitionTime?: string | null;
  readonly reason?: string;
}

type Status = Readonly<Record<string, number | undefined>> & { readonly conditions?: readonly Condition[] };

/**
 * Two space-separated lists for each kind: all of its status counters, in the order that errors are reported,
 * and the counters that can't exceed `replicas`.
 */
const counts: Readonly<Record<string, readonly [all: string, bounded?: string]>> = {
  DaemonSet: [
    'currentNumberScheduled numberMisscheduled desiredNumberScheduled numberReady observedGeneration updatedNumberScheduled numberAvailable numberUnavailable collisionCount',
  ],
  Deployment: [
    'observedGeneration replicas updatedReplicas readyReplicas availableReplicas unavailableReplicas terminatingReplicas collisionCount',
    'updatedReplicas readyReplicas availableReplicas',
  ],
  HorizontalPodAutoscaler: ['currentReplicas desiredReplicas'],
  PodDisruptionBudget: ['disruptionsAllowed currentHealthy desiredHealthy expectedPods'],
  ReplicaSet: [
    'replicas fullyLabeledReplicas readyReplicas availableReplicas observedGeneration terminatingReplicas',
    'fullyLabeledReplicas readyReplicas availableReplicas',
  ],
  StatefulSet: [
    'replicas readyReplicas currentReplicas updatedReplicas availableReplicas observedGeneration collisionCount',
    'readyReplicas currentReplicas updatedReplicas availableReplicas',
  ],
};

export const validateUpdate: Validate<KubeObject> = (object) => {
  const errors = new ErrorList();
  const { kind, status = {} } = object as KubeObject & { status?: Status };
  if (kind === 'Service') validateLoadBalancer(object as Service, errors);
  if (kind === 'PersistentVolumeClaim') validateClaimStatus(object as PersistentVolumeClaim, errors);
  if (kind === 'ValidatingAdmissionPolicy') validateTypeChecking(status as TypeChecked, errors);
  if (kind === 'PodDisruptionBudget' || kind === 'ValidatingAdmissionPolicy')
    validateConditions(status.conditions ?? [], 'status.conditions', errors);
  if (kind === 'FlowSchema' || kind === 'PriorityLevelConfiguration') validateConditionTypes(status, errors);
  if (kind === 'APIService')
    for (const [i, condition] of (status.conditions ?? []).entries())
      errors.oneOf(`status.conditions[${i}].status`, condition.status ?? '', ['True', 'False', 'Unknown']);
  if (kind === 'VolumeAttachment') validateErrorCodes(object as VolumeAttachment, errors);
  validateCounts(kind === 'ReplicationController' ? 'ReplicaSet' : kind, status, errors);
  return errors.causes;
};

function validateCounts(kind: string, status: Status, errors: ErrorList): void {
  const [all, bounded] = counts[kind] ?? [];
  for (const name of all?.split(' ') ?? []) errors.notNegative(`status.${name}`, status[name]);
  if (!bounded) return;
  const atMost = (name: string, limitField: string, limitLabel: string): void => {
    const count = status[name] ?? 0;
    if (count > (status[limitField] ?? 0))
      errors.invalid(`status.${name}`, count, `cannot be greater than ${limitLabel}`);
  };
  for (const name of bounded.split(' ')) atMost(name, 'replicas', 'status.replicas');
  atMost('availableReplicas', 'readyReplicas', `${kind === 'StatefulSet' ? 'status.' : ''}readyReplicas`);
}

const REASON = '[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?';
const REASON_RULE =
  "a condition reason must start with alphabetic character, optionally followed by a string of alphanumeric characters or '_,:', and must end with an alphanumeric character or '_'";

/**
 * Validates a list of standard status conditions.
 * Source: k8s.io/apimachinery/pkg/apis/meta/v1/validation `ValidateConditions`.
 */
export const validateConditions: Check<readonly Condition[]> = (conditions, field, errors) => {
  const seen = new Set<string>();
  conditions.forEach(({ type = '', status = '', observedGeneration = 0, lastTransitionTime, reason }, i) => {
    const at = `${field}[${i}]`;
    requireUnique(`${at}.type`, type, seen, errors);
    errors.allInvalid(`${at}.type`, type, qualifiedNameErrors(type));
    errors.oneOf(`${at}.status`, status, ['False', 'True', 'Unknown']);
    if (observedGeneration < 0)
      errors.invalid(`${at}.observedGeneration`, observedGeneration, 'must be greater than or equal to zero');
    if (!lastTransitionTime) errors.required(`${at}.lastTransitionTime`);
    if (!reason) errors.required(`${at}.reason`);
    else if (!new RegExp(`^${REASON}$`).test(reason)) {
      const examples = ['my_name', 'MY_NAME', 'MyName', 'ReasonA,ReasonB', 'ReasonA:ReasonB'];
      errors.invalid(`${at}.reason`, reason, regexError(REASON_RULE, REASON, ...examples));
    }
  });
};

function validateLoadBalancer({ spec, status }: Service, errors: ErrorList): void {
  const { ingress = [] } = status?.loadBalancer ?? {};
  const field = 'status.loadBalancer.ingress';
  if (spec?.type !== 'LoadBalancer' && ingress.length > 0)
    return errors.forbidden(field, "may only be used when `spec.type` is 'LoadBalancer'");
  eachItem(ingress, field, ({ ip, ipMode, hostname }, at) => {
    if (ip) errors.allInvalid(`${at}.ip`, ip, addressErrors(ip));
    if (ipMode !== undefined && !ip)
      errors.forbidden(`${at}.ipMode`, 'may not be specified when `ip` is not set');
    else errors.oneOf(`${at}.ipMode`, ipMode, ['Proxy', 'VIP']);
    if (!hostname) return;
    errors.allInvalid(`${at}.hostname`, hostname, dnsSubdomainErrors(hostname));
    if (addressErrors(hostname).length === 0)
      errors.invalid(`${at}.hostname`, hostname, 'must be a DNS name, not an IP address');
  });
}

function validateConditionTypes({ conditions = [] }: Status, errors: ErrorList): void {
  conditions.forEach(({ type = '' }, i) => {
    const field = `status.conditions[${i}].type`;
    if (conditions.findIndex((each) => (each.type ?? '') === type) < i) errors.duplicate(field, type);
    if (!type) errors.required(field);
  });
}

function validateErrorCodes({ status }: VolumeAttachment, errors: ErrorList): void {
  for (const name of ['attachError', 'detachError'] as const)
    errors.range(`status.${name}.errorCode`, status?.[name]?.errorCode ?? 0, 0, 2_147_483_647);
}

interface TypeChecked {
  readonly typeChecking?: {
    readonly expressionWarnings?: readonly { fieldRef?: string; warning?: string }[];
  };
}

function validateTypeChecking({ typeChecking }: TypeChecked, errors: ErrorList): void {
  typeChecking?.expressionWarnings?.forEach(({ fieldRef, warning }, i) => {
    const at = `status.typeChecking.expressionWarnings[${i}]`;
    if (!warning) errors.required(`${at}.warning`);
    if (!fieldRef?.trim()) errors.required(`${at}.fieldRef`);
  });
}
